// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.TakeoverCause;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.core.simulation.Figures.Figure;
import io.camelredlock.core.spi.Metrics;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Reports a takeover wait of one process that has no cause. In {@code guarded} and {@code rollCall}, only two things
 * excuse a wait: a grant of that name that nobody released, or a node that has lost data, was replaced or has stepped
 * its clock. While a majority of the nodes is clean and reachable, nothing excuses a wait, however the contenders
 * divide the nodes.
 */
final class WaitReferee implements Metrics {

    /** The margin of S-P7, and a little for messages and drift. */
    private static final Duration DATE_MARGIN = Duration.ofMillis(2_050);

    private final SimulatedClient.World world;
    private final RedlockOptions options;
    private final SecondRounds secondRounds;
    private final List<List<Resource>> wanted = new ArrayList<>();

    WaitReferee(SimulatedClient.World world, RedlockOptions options, SecondRounds secondRounds) {
        this.world = world;
        this.options = options;
        this.secondRounds = secondRounds;
    }

    /** Notes that the process begins to compete for these resources. */
    void wants(List<Resource> resources) {
        wanted.add(resources);
    }

    /** Judges the end of an acquisition, which may have given up because of a wait. */
    void ended(List<Resource> resources, long tookNanos, boolean isGranted, @Nullable Throwable failure) {
        if (isGranted && !hasCause()) {
            world.figures().count(Figure.GRANTS_WITHOUT_CAUSE_TO_WAIT);
        }
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        // A caller that has tried for some time found a key on a clean node each time, which an earlier holder may
        // still rely on.
        boolean wasBlocked =
                world.sparesMajority() && tookNanos > options.nodeTimeout().toNanos();
        // A member that has not been admitted asks no node. See expectAdmission.
        if (cause instanceof TakeoverPendingException pending
                && !pending.votes().isEmpty()
                && !wasBlocked) {
            judge(String.valueOf(cause.getMessage()));
        }
        wanted.remove(resources);
    }

    /**
     * Judges the start of a process in a roll call while Redis is well. It may need two calls to be listed. The dead
     * may delay it only from their last sign of life, and then until its next check of the master.
     */
    void expectAdmission(Redlock starting, Duration silenceOfDead, Duration lag) {
        Duration listing = options.maxTtl().dividedBy(2).plusMillis(50);
        Duration nextCheck = Duration.ofMillis(Math.max(options.maxTtl().toMillis(), 4_000) / 2 + 500);
        Duration left = options.longestHold().plus(lag).plus(DATE_MARGIN).minus(silenceOfDead);
        Duration limit = left.isNegative() ? listing : listing.plus(left).plus(nextCheck);
        Runnable look = () -> starting.takeoverDelay()
                .filter(wait -> wait.cause() == TakeoverCause.ROLL_CALL)
                .ifPresent(wait -> world.referee()
                        .report(options.memberId() + " is not admitted after " + limit + ": " + wait.message()));
        starting.scheduler().schedule(look, limit.toNanos());
    }

    @Override
    public void round(Verb verb, Result result, long nanos) {
        secondRounds.round(verb, result, nanos);
    }

    @Override
    public void takeoverWait(boolean held, long nanos) {
        world.figures().count(Figure.WAITS);
        judge(nanos / 1_000_000 + " ms for " + wanted);
    }

    private void judge(String wait) {
        if (!wanted.isEmpty() && !hasCause()) {
            world.referee().report(options.memberId() + " waited without a cause: " + wait);
        }
    }

    private boolean hasCause() {
        if (world.sparesMajority()) {
            return false;
        }
        return options.takeover() == Takeover.STRICT
                || options.takeover() == Takeover.CLASSIC
                || world.figures().hasDisturbedNodes()
                || wanted.stream().flatMap(List::stream).anyMatch(this::endedUnreleased);
    }

    private boolean endedUnreleased(Resource resource) {
        return world.servers().stream().anyMatch(server -> server.endedUnreleased(resource));
    }
}
