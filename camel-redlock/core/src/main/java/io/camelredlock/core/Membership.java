// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import io.camelredlock.core.internal.acquire.ReleaseNotifications;
import io.camelredlock.core.internal.concurrent.InlineSerialExecutor;
import io.camelredlock.core.internal.election.MemberTable;
import io.camelredlock.core.internal.listener.UserCallbacks;
import io.camelredlock.core.internal.round.NodeGroup;
import io.camelredlock.core.internal.round.Round;
import io.camelredlock.core.internal.round.Votes;
import io.camelredlock.core.internal.time.Alarm;
import io.camelredlock.core.internal.time.Timers;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArraySet;

/**
 * The members of the cluster: the engines that are registered on at least one reachable node. The list is advisory;
 * safety never depends on it.
 *
 * <p>A member renews its entry once per ttl. The entry disappears after three times the ttl, or at once on {@link
 * #leave}. An engine that has neither joined nor watches sends nothing. No method blocks or throws because of Redis.
 * Thread-safe.
 */
public final class Membership {

    private static final int LIVES = 3;

    private final NodeGroup nodes;
    private final Timers timers;
    private final RedlockOptions options;
    private final UserCallbacks callbacks;
    private final Alarm nextRefresh;
    private final Alarm earlyRefresh;
    private final Alarm nextExpiry;
    private final ReleaseNotifications notifications;
    private final InlineSerialExecutor serial = new InlineSerialExecutor(failure -> recover());
    private final MemberTable table;
    private final Set<Runnable> watchers = new CopyOnWriteArraySet<>();
    private final ReleaseNotifications.Waiter waiter = new ChangeListener();

    private volatile Set<String> present = Set.of();
    private boolean joined;
    private boolean closed;
    private boolean listening;

    private long refreshes;

    Membership(NodeGroup nodes, UserCallbacks callbacks, ReleaseNotifications notifications) {
        this.nodes = nodes;
        this.timers = nodes.timers();
        this.options = nodes.options();
        this.callbacks = callbacks;
        this.nextRefresh = new Alarm(timers, serial);
        this.earlyRefresh = new Alarm(timers, serial);
        this.nextExpiry = new Alarm(timers, serial);
        this.notifications = notifications;
        this.table = new MemberTable(nodes.size());
    }

    /** Registers this engine as a member, in the background. Idempotent. */
    public void join() {
        serial.run(() -> {
            if (!joined && !closed) {
                joined = true;
                refresh();
            }
        });
    }

    /**
     * Removes this engine from the members.
     *
     * @return completes when the reachable nodes have removed it
     */
    public CompletionStage<Void> leave() {
        CompletableFuture<Void> left = new CompletableFuture<>();
        serial.run(() -> {
            if (joined) {
                joined = false;
                ask(Duration.ZERO, options.memberId(), left);
                schedule();
            } else {
                left.complete(null);
            }
        });
        return left;
    }

    /** Returns the sorted ids of the last known members. Empty unless this engine has joined or watches. */
    public Set<String> members() {
        return present;
    }

    /**
     * Starts to watch the members.
     *
     * @param changed runs on the callback executor after each change; adding it twice has no effect
     */
    public void watch(Runnable changed) {
        serial.run(() -> {
            if (!closed && watchers.add(changed)) {
                refresh();
            }
        });
    }

    /** Removes a callback of {@link #watch}. */
    public void unwatch(Runnable changed) {
        serial.run(() -> {
            watchers.remove(changed);
            schedule();
        });
    }

    CompletableFuture<Void> close() {
        serial.run(() -> {
            closed = true;
            watchers.clear();
        });
        return leave().toCompletableFuture();
    }

    private boolean isWanted() {
        return joined || !watchers.isEmpty();
    }

    /** Reads the members, and renews our entry if we have joined. */
    private void refresh() {
        if (isWanted()) {
            ask(
                    joined ? options.ttl().multipliedBy(LIVES) : Duration.ZERO,
                    joined ? options.memberId() : "",
                    new CompletableFuture<>());
        }
        schedule();
    }

    private void ask(Duration stay, String who, CompletableFuture<Void> done) {
        Command stand = new Command(Verb.STAND, List.of(), List.of(), stay.toMillis(), List.of(), who);
        new Round(nodes, serial, new RefreshRound(++refreshes, done)).start(node -> stand);
    }

    private void schedule() {
        nextRefresh.cancel();
        if (isWanted()) {
            nextRefresh.set(
                    timers.aligned(
                            options.ttl().toNanos(), options.extendPeriod().toNanos() / 10),
                    this::refresh);
        }
        listen(isWanted());
        update();
    }

    /** The step that threw may have been the one to schedule the next refresh. */
    private void recover() {
        nextRefresh.set(options.ttl().toNanos(), this::refresh);
    }

    private void listen(boolean wanted) {
        if (wanted && !listening) {
            notifications.add(Resource.MEMBERS, waiter);
        } else if (!wanted && listening) {
            notifications.remove(Resource.MEMBERS, waiter);
        }
        listening = wanted;
    }

    /** Pauses first, because every node notifies every member of the same change. */
    private void refreshSoon() {
        if (isWanted() && !earlyRefresh.isSet()) {
            earlyRefresh.set(timers.jitter(options.nodeTimeout().toNanos()), this::refresh);
        }
    }

    private void update() {
        long now = timers.now();
        SortedSet<String> members = isWanted() ? table.at(now) : new TreeSet<>();
        members.remove(options.memberId());
        if (joined) {
            members.add(options.memberId());
        }
        if (!members.equals(present)) {
            present = Collections.unmodifiableSortedSet(members);
            watchers.forEach(watcher -> callbacks.newQueue("the members").add(watcher));
        }
        nextExpiry.cancel();
        long left = table.nanosToNextEnd(now);
        if (isWanted() && left < Long.MAX_VALUE) {
            nextExpiry.set(left, this::update);
        }
    }

    private final class RefreshRound implements Round.Handler {

        private final long number;
        private final CompletableFuture<Void> done;

        RefreshRound(long number, CompletableFuture<Void> done) {
            this.number = number;
            this.done = done;
        }

        @Override
        public boolean isDecided(Votes votes) {
            return false; // every answer counts
        }

        @Override
        public Vote judged(int node, Vote vote) {
            if (vote.kind() == Vote.Kind.GRANTED) {
                table.answered(node, number, vote.answer().members(), timers.now());
                update();
            }
            return vote;
        }

        @Override
        public void settled(Votes votes) {
            table.settled(number);
            done.complete(null);
            update();
        }
    }

    private final class ChangeListener implements ReleaseNotifications.Waiter {

        @Override
        public void released(int node, int waiters) {
            serial.run(Membership.this::refreshSoon);
        }

        @Override
        public void available() {
            serial.run(Membership.this::refreshSoon);
        }

        @Override
        public void watching(int node) {
            serial.run(Membership.this::refreshSoon);
        }
    }
}
