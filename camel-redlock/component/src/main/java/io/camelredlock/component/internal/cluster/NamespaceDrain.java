// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster;

import io.camelredlock.component.internal.routes.Drain;
import io.camelredlock.component.internal.routes.MasterDrain;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.camel.cluster.CamelClusterView;
import org.jspecify.annotations.Nullable;

/** Waits for the work of one namespace when its leadership ends in order. At most one drain runs. Thread-safe. */
final class NamespaceDrain {

    private static final Duration CHECK = Duration.ofMillis(50);

    private final CamelClusterView view;
    private final LocalMember member;
    private final ViewListeners listeners;
    private final Runnable whenForced;
    private volatile @Nullable Drain last;

    /** Runs {@code whenForced} if Camel stops waiting for work that still runs. */
    NamespaceDrain(CamelClusterView view, LocalMember member, ViewListeners listeners, Runnable whenForced) {
        this.view = view;
        this.member = member;
        this.listeners = listeners;
        this.whenForced = whenForced;
    }

    /** Drains while the context goes on. {@code releaseAfter} gets a stage that completes when the work has ended. */
    void atLoss(Consumer<CompletionStage<?>> releaseAfter) {
        begin(() -> Drain.atLoss(view, listeners::areSettled, whenForced), releaseAfter);
    }

    /** Drains because the context stops. */
    void atStop(Consumer<CompletionStage<?>> releaseAfter) {
        begin(() -> Drain.atStop(view, listeners::areIdle, whenForced), releaseAfter);
    }

    /** Joins a running drain. A new drain starts last, so that it sees the listeners that it must wait for. */
    private void begin(Supplier<Drain> newDrain, Consumer<CompletionStage<?>> releaseAfter) {
        Optional<Drain> running = running();
        Drain next = running.orElseGet(newDrain);
        last = next;
        releaseAfter.accept(next.drained());
        if (running.isEmpty()) {
            next.poll(member.engine().timers());
        }
    }

    boolean isRunning() {
        return running().isPresent();
    }

    /** Runs the task when the drain is over and the pause has then passed. */
    void afterwards(Duration pause, Runnable task) {
        member.engineIfOpen().ifPresent(open -> {
            boolean draining = isRunning();
            open.schedule(draining ? CHECK : pause, draining ? () -> afterwards(pause, task) : task);
        });
    }

    /** Stops waiting, because the leadership continues. */
    void cancel() {
        running().ifPresent(Drain::cancel);
    }

    /** Stops waiting and decides by the current state. */
    void conclude() {
        listeners.masterDrain().ifPresent(MasterDrain::end);
        running().ifPresent(Drain::conclude);
    }

    /** Says for what the running drain waits; empty if none runs. */
    Optional<String> waitsFor() {
        return running().map(Drain::waitsFor);
    }

    private Optional<Drain> running() {
        return Optional.ofNullable(last).filter(drain -> !drain.isOver());
    }
}
