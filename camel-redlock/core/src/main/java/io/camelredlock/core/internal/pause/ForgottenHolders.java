// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.pause;

import io.camelredlock.core.Resource;
import io.camelredlock.core.TakeoverCause;
import io.camelredlock.core.TakeoverDelay;
import io.camelredlock.core.internal.round.NodeGroup;
import io.camelredlock.core.internal.round.NodeTrust;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Decides whether a holder may still work although the nodes show none. A takeover wait after a loss of data says so, and
 * ends by itself. A wait that may never end says nothing, and some modes overlook a loss. Then only time helps: a holder that
 * cannot hear of the pause cannot extend its lease either. Thread-safe.
 *
 * @param delay the engine's present takeover wait
 */
public record ForgottenHolders(NodeGroup nodes, Supplier<Optional<TakeoverDelay>> delay) {

    public boolean mayExist(Resource resource, Duration sinceOrder) {
        boolean isLeadership = resource.space() == Resource.Space.LEADERSHIP;
        Optional<TakeoverCause> cause = delay.get()
                .filter(wait -> wait.everyLock() || (isLeadership && wait.cause() == TakeoverCause.UNCONFIRMED_MASTER))
                .map(TakeoverDelay::cause);
        if (cause.filter(ForgottenHolders::passes).isPresent() || (isLeadership && leadersWaitBeyondRollCall())) {
            return true;
        }
        return (cause.isPresent() || mayOverlookLoss())
                && sinceOrder.compareTo(nodes.options().longestHold()) < 0;
    }

    private static boolean passes(TakeoverCause cause) {
        return switch (cause) {
            case NEW_SERVER, RESTART, FAILOVER, FLUSH, VANISHED_KEY, CLOCK_STEP, PAUSE, FORCED_RELEASE, ROLL_CALL ->
                true;
            case STRICT, UNCHECKED_SERVER, EVICTION, UNCONFIRMED_MASTER -> false;
        };
    }

    private boolean leadersWaitBeyondRollCall() {
        NodeTrust trust = nodes.trust();
        return trust.rule().hasRollCall()
                && trust.histories().newDataLeftNanos(0, trust.passedTime().notAhead()) > 0;
    }

    /** A node that lists its grants has no common wait after an eviction, which may still have taken a lease and the members. */
    private boolean mayOverlookLoss() {
        return switch (nodes.options().takeover()) {
            case CLASSIC, STRICT, MARKER -> true;
            case GUARDED, CONFIRMED, ROLL_CALL ->
                IntStream.range(0, nodes.size())
                        .anyMatch(node -> nodes.trust().histories().last(node).evictedMillis() != 0);
        };
    }
}
