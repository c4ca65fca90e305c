// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.balance;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.services.Membership;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The balancing members that run the same namespaces. Each publishes what it leads, so that one command per member
 * tells all of them who leads. Not thread-safe.
 */
final class BalancingGroup {

    /**
     * For how long a member collects its gains and losses before it publishes them, for each member of the group. Every
     * member reads the list after each change, so a larger group must publish less often.
     */
    private static final Duration PAUSE_PER_MEMBER = Duration.ofMillis(10);

    private static final int MEMBERS_AT_LONGEST_PAUSE = 20;

    private final List<String> namespaces;
    private final String self;
    private final Membership list;
    private final StandbyHandoverRequests requests;
    private final Runnable changed;
    private CompletableFuture<Void> read = new CompletableFuture<>();
    private @Nullable PeerReport published;
    private long publishedNanos;

    /** Creates the group of the members that run exactly these namespaces, which must be sorted. */
    BalancingGroup(Redlock engine, List<String> namespaces, boolean isStandby, Runnable changed) {
        this.requests = new StandbyHandoverRequests(engine, isStandby, changed);
        this.namespaces = namespaces;
        this.self = engine.options().memberId();
        this.changed = changed;
        this.list = engine.membership().group(nameOf(namespaces));
        list.watch(changed);
    }

    private static String nameOf(List<String> namespaces) {
        String all = namespaces.stream().map(name -> name.length() + ":" + name).collect(Collectors.joining());
        return UUID.nameUUIDFromBytes(all.getBytes(StandardCharsets.UTF_8)).toString();
    }

    List<String> namespaces() {
        return namespaces;
    }

    /**
     * Joins the group or updates this member's entry. The version must rise with each call.
     *
     * @return after what time to call again if the update is put off, and otherwise empty
     */
    Optional<Duration> publish(EncodedPeerReport entry, long nowNanos) {
        PeerReport peer = entry.peer();
        boolean hasNewSettings = published == null || !published.withoutLeads().equals(peer.withoutLeads());
        if (peer.equals(published)) {
            return Optional.empty();
        }
        Duration pause = PAUSE_PER_MEMBER
                .multipliedBy(Math.min(list.members().size(), MEMBERS_AT_LONGEST_PAUSE))
                .minusNanos(nowNanos - publishedNanos);
        if (!hasNewSettings && !pause.isNegative()) {
            return Optional.of(pause);
        }
        published = peer;
        publishedNanos = nowNanos;
        CompletionStage<Void> listed = list.joinAs(entry.text());
        if (hasNewSettings) {
            read = listed.toCompletableFuture();
            listed.thenRun(changed);
        }
        return Optional.empty();
    }

    /**
     * Whether Redis has listed the group since this member joined it or reconnected. Until then the member would seem
     * to be alone.
     */
    boolean isRead() {
        return read.isDone();
    }

    List<PeerReport> others() {
        return list.members().stream()
                .flatMap(text -> EncodedPeerReport.parse(text, namespaces.size()).stream())
                .filter(entry -> !entry.peer().id().equals(self))
                .collect(Collectors.toMap(
                        entry -> entry.peer().id(),
                        entry -> entry,
                        BinaryOperator.maxBy(Comparator.comparingLong(EncodedPeerReport::version))))
                .values()
                .stream()
                .map(EncodedPeerReport::peer)
                .toList();
    }

    StandbyHandoverRequests requests() {
        return requests;
    }

    void leave() {
        requests.leave();
        list.unwatch(changed);
        list.leave();
    }
}
