// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.work;

import io.camelredlock.component.internal.hold.Hold;
import io.camelredlock.component.internal.hold.Use;
import io.camelredlock.component.internal.hold.UseSet;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.camel.Exchange;

/**
 * Lets an exchange leave a lock that it has sent to a queue, before it waits for that lock or for the queue. Otherwise
 * it would wait for itself. It never leaves one lock to wait for another.
 *
 * <p>An exchange that has got the lock with a later send leaves it too, if it asks in a way that cannot enter it, as
 * from the part of a split.
 */
public final class SenderMakesWay {

    private SenderMakesWay() {}

    /**
     * Leaves the sent locks that keep the exchange from acquiring the names.
     *
     * @param waits false for a request whose timeout is zero. That leaves only a lock which nobody else uses, because
     *     any other would not become free
     */
    public static void forRequest(Exchange exchange, List<String> names, Predicate<Hold> onEngine, boolean waits) {
        for (Use use : sent(exchange, uses -> uses.touching(names))) {
            if (onEngine.test(use.hold()) && (waits || use.hold().isUsedOnlyBy(use))) {
                leave(use, exchange);
            }
        }
    }

    /** Leaves the locks from a later send before a step whose options need a lease of its own. */
    public static void forOwnLease(Exchange exchange, List<String> names, Predicate<Hold> onEngine) {
        sent(exchange, uses -> uses.touching(names)).stream()
                .filter(use -> use.isUnentered() && onEngine.test(use.hold()))
                .forEach(use -> leave(use, exchange));
    }

    /** Leaves all sent locks before the exchange polls a queue, whose reply may need them. */
    static void forReply(Exchange exchange) {
        sent(exchange, UseSet::all).stream().filter(Use::isSender).forEach(use -> leave(use, exchange));
    }

    private static void leave(Use use, Exchange exchange) {
        use.giveUp();
        use.hold().turns().leave(ExchangeWork.lineageOf(exchange), true);
    }

    /**
     * Returns the sent locks that stay held while the exchange waits: its own, and those of the originals and callers
     * that wait for it. It may block for a moment.
     */
    static List<Use> sent(Exchange exchange, Function<UseSet, List<Use>> query) {
        ExchangeWork work = ExchangeWork.find(exchange);
        if (work == null || !work.isNearLeases()) {
            return List.of();
        }
        return work.possibleSenders(exchange)
                .flatMap(holder -> query.apply(holder.uses).stream())
                .filter(use -> (use.isSender() || use.isUnentered())
                        && use.isOpen()
                        && use.hold().keepsOthersOut())
                .filter(use ->
                        work.lineage(exchange).settledSince(use.lineage()).keepsPaceWith(use.lineage()))
                .toList();
    }
}
