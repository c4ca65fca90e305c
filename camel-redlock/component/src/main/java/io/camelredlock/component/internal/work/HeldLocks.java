// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.work;

import io.camelredlock.component.internal.camel.ErrorHandlerDetection;
import io.camelredlock.component.internal.camel.ExchangeCopyKinds;
import io.camelredlock.component.internal.transaction.CurrentTransaction;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.apache.camel.Exchange;

/**
 * Finds the locks under which an exchange runs: its own, those of the originals that wait for it, its shares, and those
 * that its transaction keeps. A batch may have thousands, so it finds only the newest few of each kind.
 */
public final class HeldLocks {

    private HeldLocks() {}

    /** Returns the names of locks that stay held while the exchange waits. Empty only if there are none. */
    public static List<String> namesAround(Exchange exchange) {
        KeptLocks kept = KeptLocks.of(exchange);
        if (kept == null && ExchangeLocks.seenBy(exchange).isEmpty() && !SenderShares.exist()) {
            return List.of();
        }
        List<String> names = new ArrayList<>(kept == null ? List.of() : kept.someNames());
        of(exchange).forEach(lock -> names.addAll(lock.names()));
        SenderShares.heldUpBy(exchange)
                .forEach(share -> names.addAll(share.lock().names()));
        return names.stream().distinct().toList();
    }

    /**
     * Lets the loss of a lock that the exchange holds now roll back the transaction of this thread. The transaction of
     * an error handler is exempt, because it may be all that saves the message.
     */
    public static void checkAtCommit(Exchange exchange) {
        if (!ExchangeLocks.seenBy(exchange).isEmpty() && !ErrorHandlerDetection.isInHandler(exchange)) {
            of(exchange).forEach(lock -> lock.checkAtCommit(CurrentTransaction.current(exchange)));
        }
    }

    /** Counts a part among the {@link RunningParts} of the locks around it, until its present step ends. */
    public static void notePart(Exchange exchange) {
        if (ExchangeCopyKinds.isPart(exchange)
                && !ExchangeLocks.seenBy(exchange).isEmpty()) {
            StepInProgress.ifPart(
                    exchange,
                    (step, split) -> ExchangeLocks.seenBy(exchange).forEach(level -> level.parts.add(step, split)));
        }
    }

    /** Counts the present step of the exchange among the {@link OpenSteps} of the locks around it. */
    public static void noteStep(Exchange exchange, BooleanSupplier mayDropExchange) {
        List<ExchangeLocks> levels = ExchangeLocks.seenBy(exchange);
        StepInProgress step = levels.isEmpty() ? null : StepInProgress.of(exchange);
        for (int i = 0; step != null && i < levels.size(); i++) {
            levels.get(i).steps.begin(step, mayDropExchange);
            levels.get(i).carrier.noteCopy(exchange);
        }
    }

    public static void noteEndOfStep(Exchange exchange, List<ExchangeLocks> levels) {
        for (int i = 0; i < levels.size(); i++) {
            levels.get(i).steps.end(exchange);
        }
    }

    private static List<ExchangeLock> of(Exchange exchange) {
        return ExchangeLocks.newest(exchange).stream()
                .filter(lock -> lock.purpose().isOfLockStep() && !lock.isLost())
                .filter(lock -> lock.isOwnedBy(exchange) || lock.turns().waitsFor(exchange))
                .toList();
    }
}
