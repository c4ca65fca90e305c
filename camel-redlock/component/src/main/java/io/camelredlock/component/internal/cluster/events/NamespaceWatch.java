// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.events;

import io.camelredlock.component.internal.cluster.leader.ClusterViews;
import io.camelredlock.component.internal.cluster.leader.LeaderState;
import io.camelredlock.component.internal.cluster.leader.NamespaceElection;
import io.camelredlock.component.internal.cluster.leader.RedlockConsumerListener;
import io.camelredlock.component.internal.cluster.leader.ReportedLeaderFilter;
import io.camelredlock.component.internal.support.engine.CallAwaitedAtStop;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Observes a namespace for a {@link RedlockConsumer}, without competing: a route that only listens must not win a
 * leadership whose work it cannot do. Uses the cluster service's election if this member takes part, and otherwise an
 * election that stays disabled. Thread-safe.
 */
public final class NamespaceWatch {

    private static final Duration SECOND_LOOK = Duration.ofMillis(250);

    private final AtomicBoolean looksAgain = new AtomicBoolean();
    private final CamelEngine engine;
    private final @Nullable ClusterViews views;
    private final String namespace;
    private final Runnable changed;
    private final LeaderElection disabledElection;
    private final ReportedLeaderFilter leaderFilter = new ReportedLeaderFilter();
    private final Consumer<NamespaceElection> onElection = this::electionAdded;
    private final RedlockConsumerListener listener;

    /** Calls {@code changed}, on any thread, when the state may have changed. */
    public NamespaceWatch(CamelEngine engine, @Nullable ClusterViews views, String namespace, Runnable changed) {
        this.engine = engine;
        this.views = views;
        this.namespace = namespace;
        this.changed = changed;
        this.listener = new RedlockConsumerListener(changed);
        this.disabledElection = engine.redlock().election(namespace, new ElectionListener() {
            @Override
            public void leaderChanged(LeaderElection election, Optional<String> leader) {
                changed.run();
            }
        });
    }

    Executor routeThreads() {
        return engine.routes();
    }

    /** Lets a stopping leader wait until the consumer's route has handled the changes that this watch has reported. */
    void feeds(CallAwaitedAtStop delivery, BooleanSupplier isAtEarlierEvent) {
        listener.feeds(delivery, isAtEarlierEvent);
    }

    boolean holdsLossBack() {
        return listener.holdsLossBack();
    }

    boolean isMemberLeaving() {
        return views != null && views.member().isLeaving();
    }

    public void start() {
        disabledElection.disable(CompletableFuture.completedStage(null));
        engine.redlock().membership().watch(changed);
        if (views != null) {
            views.watch(onElection);
        }
    }

    void stop() {
        engine.redlock().membership().unwatch(changed);
        disabledElection.stop(CompletableFuture.completedStage(null));
        if (views != null) {
            views.unwatch(onElection);
            views.peek(namespace).ifPresent(election -> election.listeners().remove(listener));
        }
    }

    private void electionAdded(NamespaceElection election) {
        if (election.namespace().equals(namespace)) {
            election.listeners().add(listener);
            changed.run();
        }
    }

    public NamespaceSnapshot state() {
        LeaderState state = Optional.ofNullable(views)
                .flatMap(all -> all.peek(namespace))
                .filter(NamespaceWatch::isActive)
                .map(NamespaceElection::state)
                .orElse(new LeaderState(false, "", 0));
        // An election that has only just been created does not know the leader yet.
        Optional<String> leader = state.leader().isEmpty() ? visibleLeader() : Optional.of(state.leader());
        OptionalLong token = state.leads() ? OptionalLong.of(state.fencingToken()) : OptionalLong.empty();
        Set<String> others = new HashSet<>(engine.redlock().membership().members());
        others.remove(engine.memberId());
        return new NamespaceSnapshot(engine.memberId(), state.leads(), leader, token, others);
    }

    /**
     * Returns the leader that the nodes show, unless it still sits out a takeover wait. No event marks the end of that
     * wait, so the watch then looks again later.
     */
    private Optional<String> visibleLeader() {
        Optional<String> leader = leaderFilter.of(disabledElection.leader(), engine.redlock());
        if (leaderFilter.takeRequestToLookAgain() && looksAgain.compareAndSet(false, true)) {
            engine.schedule(SECOND_LOOK, () -> {
                looksAgain.set(false);
                changed.run();
            });
        }
        return leader;
    }

    /**
     * Whether this member takes part in the election. A view can lead before Camel marks it as started, and no event
     * follows that mark.
     */
    private static boolean isActive(NamespaceElection election) {
        return election.view().isStarted() || election.isLeading();
    }
}
