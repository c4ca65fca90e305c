// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.service;

import io.camelredlock.component.internal.cluster.drain.DrainableRoutes;
import io.camelredlock.component.internal.cluster.drain.DrainableWork;
import io.camelredlock.component.internal.cluster.drain.LeadershipDrain;
import io.camelredlock.component.internal.cluster.leader.LocalMember;
import io.camelredlock.component.internal.cluster.leader.NamespaceElection;
import io.camelredlock.component.internal.support.engine.CallAwaitedAtStop;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.component.internal.support.engine.CoalescingTask;
import io.camelredlock.component.internal.support.engine.GracefulStop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Delays the event {@code lost} at a stop, for the routes that consume the events of one namespace from
 * {@code redlock:}. They hear it when the namespace's {@code master:} routes have finished their work, because they may
 * close what that work needs. They hear it after one ttl at the latest, because they may also be what ends that work.
 *
 * <p>The stopping thread keeps the time, and a probe thread looks at the work, because a look may block.
 */
final class LossAfterWork {

    private static final Duration NEXT_LOOK = Duration.ofMillis(5);
    private static final Duration NEXT_COSTLY_LOOK = Duration.ofMillis(250);

    private final NamespaceElection election;
    private final CamelEngine engine;
    private final DrainableWork work;
    private final long endNanos;
    private final CoalescingTask look =
            new CoalescingTask("check whether the master: routes have finished", this::look);
    private final AtomicInteger agreeingPolls = new AtomicInteger();
    private volatile long nextLookNanos;

    private LossAfterWork(NamespaceElection election, LocalMember member) {
        this.election = election;
        this.engine = member.engine();
        this.work = DrainableRoutes.ofMasters(election.view(), member.routes(), engine.routes());
        this.nextLookNanos = nanos();
        Duration ofCamel = GracefulStop.shutdownTimeout(election.view().getCamelContext());
        this.endNanos = nextLookNanos
                + Collections.min(List.of(engine.redlock().options().ttl(), ofCamel))
                        .toNanos();
    }

    /** Tells the routes of each namespace as soon as that is due. Returns their calls when all have been told. */
    static List<CallAwaitedAtStop> tellAll(List<NamespaceElection> elections, LocalMember member) {
        List<CallAwaitedAtStop> calls = new ArrayList<>();
        List<LossAfterWork> waiting = new ArrayList<>();
        for (NamespaceElection election : elections) {
            if (election.fencingToken().isPresent()) {
                waiting.add(new LossAfterWork(election, member));
            } else {
                election.listeners().tellRoutes(); // the stop of a follower waits for none of them
            }
        }
        while (!waiting.isEmpty()) {
            waiting.forEach(LossAfterWork::beginLook);
            LockSupport.parkNanos(NEXT_LOOK.toNanos());
            for (LossAfterWork due :
                    waiting.stream().filter(LossAfterWork::isDue).toList()) {
                waiting.remove(due);
                calls.addAll(due.election.listeners().tellRoutes());
            }
        }
        return calls;
    }

    private boolean isDue() {
        return agreeingPolls.get() >= LeadershipDrain.AGREEING_POLLS
                || nanos() - endNanos >= 0
                || election.fencingToken().isEmpty()
                || Thread.currentThread().isInterrupted();
    }

    private void beginLook() {
        if (look.isSettled() && nanos() - nextLookNanos >= 0) {
            look.signal(engine::probe);
        }
    }

    private void look() {
        int before = agreeingPolls.getAndSet(0);
        nextLookNanos = nanos() + NEXT_COSTLY_LOOK.toNanos(); // also after a look that fails
        boolean isFinished = work.isFinished();
        agreeingPolls.set(isFinished ? before + 1 : 0);
        if (isFinished || !work.isCostlyToRead()) {
            nextLookNanos = nanos();
        }
    }

    private long nanos() {
        return engine.redlock().ticker().nanos();
    }
}
