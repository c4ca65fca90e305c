// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.waits;

import io.camelredlock.component.internal.exchange.work.HeldLocks;
import io.camelredlock.component.internal.lock.common.ComponentLocks;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.integration.ThreadLocks;
import java.util.List;
import java.util.stream.Stream;
import org.apache.camel.Exchange;

/**
 * The wait of a step whose exchange, caller or transaction holds other locks. Nobody gives those up, so two such steps
 * can wait for each other until a timeout. Each wait then ends at a random moment, so that the other step usually gets
 * its lock, and the error names both locks.
 *
 * @param held the names of some of the other locks; empty for the wait for a first lock
 */
public record SecondLockWait(ThreadLocks thread, List<String> held) {

    /** Call this on the thread of the exchange. */
    public static SecondLockWait of(ComponentLocks locks, List<String> wanted, Exchange exchange) {
        ThreadLocks thread = locks.redlock().threadLocks();
        List<String> ofExchange = HeldLocks.namesAround(exchange);
        List<String> ofThread = thread.heldLocks();
        return new SecondLockWait(
                thread,
                ofExchange.isEmpty() && ofThread.isEmpty()
                        ? List.of()
                        : Stream.concat(ofExchange.stream(), ofThread.stream())
                                .filter(name -> !wanted.contains(name))
                                .distinct()
                                .toList());
    }

    public LeaseRequest limit(LeaseRequest request) {
        return held.isEmpty() ? request : request.timeout(thread.shortenAtRandom(request.timeout()));
    }
}
