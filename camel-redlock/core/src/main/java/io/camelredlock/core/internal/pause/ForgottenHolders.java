// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.pause;

import io.camelredlock.core.TakeoverCause;
import io.camelredlock.core.TakeoverDelay;
import io.camelredlock.core.internal.round.NodeGroup;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Decides for the status of an operator's pause whether a holder may still work although the nodes show none.
 * Thread-safe.
 *
 * <p>While a takeover wait after a loss of data runs, the answer is yes, and that wait ends by itself. But a wait that
 * may never end tells nothing, and some modes overlook a loss. Then the answer is yes until the longest lease has
 * passed since the order to pause, because a holder that cannot hear of the pause cannot extend its lease either.
 *
 * @param delay the engine's present takeover wait
 */
public record ForgottenHolders(NodeGroup nodes, Supplier<Optional<TakeoverDelay>> delay) {

    public boolean mayExist(Duration sinceOrder) {
        Optional<TakeoverCause> cause =
                delay.get().filter(TakeoverDelay::everyLock).map(TakeoverDelay::cause);
        if (cause.filter(ForgottenHolders::endsByItself).isPresent()) {
            return true;
        }
        return (cause.isPresent() || mayOverlookLoss())
                && sinceOrder.compareTo(nodes.options().longestHold()) < 0;
    }

    private static boolean endsByItself(TakeoverCause cause) {
        return switch (cause) {
            case NEW_SERVER, RESTART, FAILOVER, FLUSH, VANISHED_KEY, CLOCK_STEP, PAUSE, FORCED_RELEASE, ROLL_CALL ->
                true;
            case STRICT, UNCHECKED_SERVER, EVICTION -> false;
        };
    }

    /**
     * Whether Redis may have lost a lease without causing a takeover wait. That also applies to a node that has evicted
     * keys. If it lists its grants, an eviction causes no wait for all locks, but may still have taken a lease and the
     * list of members.
     */
    private boolean mayOverlookLoss() {
        return switch (nodes.options().takeover()) {
            case CLASSIC, STRICT, MARKER -> true;
            case GUARDED, ROLL_CALL ->
                IntStream.range(0, nodes.size())
                        .anyMatch(node -> nodes.trust().histories().last(node).evictedMillis() != 0);
        };
    }
}
