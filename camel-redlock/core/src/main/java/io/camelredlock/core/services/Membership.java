// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.services;

import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.internal.acquire.ReleaseNotifications;
import io.camelredlock.core.internal.concurrent.InlineSerialExecutor;
import io.camelredlock.core.internal.election.MemberTable;
import io.camelredlock.core.internal.listener.UserCallbacks;
import io.camelredlock.core.internal.round.NodeGroup;
import io.camelredlock.core.internal.round.QuorumFailure;
import io.camelredlock.core.internal.round.Round;
import io.camelredlock.core.internal.round.Votes;
import io.camelredlock.core.internal.time.ResettableTimer;
import io.camelredlock.core.internal.time.Timers;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Node;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.core.spi.Vote;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.WeakHashMap;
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

    /**
     * The longest pause before a group is read again, for each of its members. So a whole group reads about 400 times a
     * second at most.
     */
    private static final long PAUSE_PER_MEMBER_NANOS = Duration.ofMillis(5).toNanos();

    private final Resource list;
    private final Duration renewal;

    /** Weak, because the timer of a group that is in use keeps it alive. */
    private final Set<Membership> groups = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    private final NodeGroup nodes;
    private final Timers timers;
    private final RedlockOptions options;
    private final UserCallbacks callbacks;
    private final ResettableTimer nextRefresh;
    private final ResettableTimer earlyRefresh;
    private final ResettableTimer nextExpiry;
    private final ReleaseNotifications notifications;
    private final InlineSerialExecutor serial = new InlineSerialExecutor(_ -> recover());
    private final MemberTable table;
    private final Set<Runnable> watchers = new CopyOnWriteArraySet<>();
    private final ReleaseNotifications.Subscriber subscriber = new ChangeListener();

    private volatile Set<String> present = Set.of();
    private String entry;
    private boolean joined;
    private boolean closed;
    private boolean listening;
    private long refreshes;

    public Membership(NodeGroup nodes, UserCallbacks callbacks, ReleaseNotifications notifications) {
        this(nodes, callbacks, notifications, Resource.MEMBERS);
    }

    private Membership(NodeGroup nodes, UserCallbacks callbacks, ReleaseNotifications notifications, Resource list) {
        this.list = list;
        this.renewal = nodes.options().ttl().dividedBy(list.equals(Resource.MEMBERS) ? 1 : LIVES);
        this.entry = nodes.options().memberId();
        this.nodes = nodes;
        this.timers = nodes.timers();
        this.options = nodes.options();
        this.callbacks = callbacks;
        this.nextRefresh = new ResettableTimer(timers, serial);
        this.earlyRefresh = new ResettableTimer(timers, serial);
        this.nextExpiry = new ResettableTimer(timers, serial);
        this.notifications = notifications;
        this.table = new MemberTable(nodes.size());
    }

    /**
     * Creates a separate list for the members that use the same name. Its entries disappear after one ttl, and members
     * renew them three times as often. Custom {@link Node}s must honour the resource of {@link Verb#STAND} for this.
     */
    public Membership group(String name) {
        Resource key = new Resource(Resource.Space.MEMBERS, "group:" + name);
        Membership group = new Membership(nodes, callbacks, notifications, key);
        groups.add(group);
        return group;
    }

    /**
     * Registers this engine in a {@link #group} under a text instead of its id, and removes its previous text. The text
     * must be one line that no other member uses.
     *
     * @return completes when {@link #members} reflects the answers of the reachable nodes
     */
    public CompletionStage<Void> joinAs(String text) {
        if (list.equals(Resource.MEMBERS) || text.isBlank() || !text.matches(".+")) {
            throw new IllegalArgumentException("joinAs needs a group and a text of one line");
        }
        CompletableFuture<Void> listed = new CompletableFuture<>();
        serial.run(() -> {
            String previous = joined ? entry : text;
            entry = text;
            joined = !closed;
            ask(joined ? renewal.multipliedBy(LIVES) : Duration.ZERO, text, listed);
            if (!previous.equals(text)) {
                ask(Duration.ZERO, previous, new CompletableFuture<>()); // last, so that the member is never missing
            }
            schedule();
        });
        return listed;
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
                ask(Duration.ZERO, entry, left);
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
     * Asks the nodes for the members now. It waits for every node, for at most the node timeout.
     *
     * @return the sorted ids that any node lists; fails with {@link QuorumUnreachableException} if too few nodes
     *     answered
     */
    public CompletionStage<Set<String>> read() {
        Command stand = stand(Duration.ZERO, "");
        return callbacks.deliver(
                new Round(nodes, serial, _ -> false).ask(_ -> stand).thenApply(this::listedBy));
    }

    private Set<String> listedBy(Votes votes) {
        if (!nodes.quorum().isReachedBy(votes.granted())) {
            throw QuorumFailure.of("reading the list '" + list + "'", nodes.quorum(), votes.list());
        }
        SortedSet<String> ids = new TreeSet<>();
        votes.each(Vote.Kind.GRANTED, (vote, _) -> vote.answer().members().forEach(member -> ids.add(member.id())));
        return Collections.unmodifiableSortedSet(ids);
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

    /** Only the engine calls this, when it closes. */
    public CompletableFuture<Void> close() {
        serial.run(() -> {
            closed = true;
            watchers.clear();
        });
        return List.copyOf(groups).stream()
                .map(Membership::close)
                .reduce(leave().toCompletableFuture(), CompletableFuture::allOf);
    }

    private boolean isWanted() {
        return joined || !watchers.isEmpty();
    }

    /** Reads the members, and renews our entry if we have joined. */
    private void refresh() {
        if (isWanted()) {
            ask(joined ? renewal.multipliedBy(LIVES) : Duration.ZERO, joined ? entry : "", new CompletableFuture<>());
        }
        schedule();
    }

    private void ask(Duration stay, String who, CompletableFuture<Void> done) {
        Command stand = stand(stay, who);
        new Round(nodes, serial, new RefreshRound(++refreshes, done)).start(_ -> stand);
    }

    private Command stand(Duration stay, String who) {
        List<Resource> named = list.equals(Resource.MEMBERS) ? List.of() : List.of(list);
        return new Command(Verb.STAND, named, List.of(), stay.toMillis(), List.of(), who);
    }

    private void schedule() {
        nextRefresh.cancel();
        if (isWanted()) {
            nextRefresh.set(
                    timers.aligned(renewal.toNanos(), options.extendPeriod().toNanos() / 10), this::refresh);
        }
        listen(isWanted());
        update();
    }

    /** The step that threw may have been the one to schedule the next refresh. */
    private void recover() {
        nextRefresh.set(renewal.toNanos(), this::refresh);
    }

    private void listen(boolean wanted) {
        if (wanted && !listening) {
            notifications.add(list, subscriber);
        } else if (!wanted && listening) {
            notifications.remove(list, subscriber);
        }
        listening = wanted;
    }

    /** Pauses first, because every node notifies every member of the same change. */
    private void refreshSoon() {
        if (isWanted() && !earlyRefresh.isSet()) {
            earlyRefresh.set(timers.jitter(longestPauseNanos()), this::refresh);
        }
    }

    /** A group divides work, and work that changes hands stands still until the next member has read the list. */
    private long longestPauseNanos() {
        long longest = options.nodeTimeout().toNanos();
        return list.equals(Resource.MEMBERS)
                ? longest
                : Math.min(longest, PAUSE_PER_MEMBER_NANOS * Math.max(2, present.size()));
    }

    private void update() {
        long now = timers.now();
        SortedSet<String> members = isWanted() ? table.at(now) : new TreeSet<>();
        members.remove(entry);
        if (joined) {
            members.add(entry);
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

    private final class ChangeListener implements ReleaseNotifications.Subscriber {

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
