// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.RedlockOptionsBuilder;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** A member that has just won the lock after a wait of 10 ms, with one more caller in line. */
final class StreakLine {
    private static final Duration SOON = Duration.ofMillis(40);

    final ModelCluster cluster;
    final List<Verb> sent = new ArrayList<>();
    final ModelCluster.Member member;
    final Lease held;
    final CompletableFuture<Optional<Lease>> next;

    StreakLine(UnaryOperator<LeaseRequest> ofNext) {
        this(new ModelCluster(1), RedlockOptions.builder(), ofNext);
    }

    StreakLine(ModelCluster cluster, RedlockOptionsBuilder options, UnaryOperator<LeaseRequest> ofNext) {
        this(cluster, cluster.member("busy", options), ofNext);
    }

    StreakLine(ModelCluster cluster, ModelCluster.Member member, UnaryOperator<LeaseRequest> ofNext) {
        this.cluster = cluster;
        this.member = member;
        cluster.pass(Duration.ofSeconds(30));
        Redlock redlock = member.redlock();
        Lease earlier = cluster.tryAcquire(member, "stock").orElseThrow();
        CompletableFuture<Optional<Lease>> first =
                redlock.acquireAsync(redlock.request("stock").autoExtend(true));
        next = redlock.acquireAsync(ofNext.apply(redlock.request("stock")));
        cluster.pass(Duration.ofMillis(10));
        earlier.releaseAsync();
        held = cluster.await(first).orElseThrow();
        member.link(0).refuse(command -> !sent.add(command.verb()));
    }

    /** Its two attempts have failed, so only a notification wakes it before the keys expire. */
    CompletableFuture<Optional<Lease>> sleepingRival() {
        Redlock rival = cluster.member(
                        "rival",
                        RedlockOptions.builder()
                                .retryDelay(Duration.ofMillis(1))
                                .retryJitter(Duration.ZERO))
                .redlock();
        CompletableFuture<Optional<Lease>> waiting = rival.acquireAsync(rival.request("stock"));
        long before = cluster.servers().get(0).count(Verb.ACQUIRE);
        while (cluster.servers().get(0).count(Verb.ACQUIRE) < before + 2) {
            cluster.pass(Duration.ofNanos(100_000));
        }
        return waiting;
    }

    /** Whether the next caller gets the holder's key, and no grant of its own. */
    boolean passesKey() {
        sent.clear();
        held.releaseAsync();
        cluster.pass(Duration.ofMillis(2));
        return next.isDone() && !sent.contains(Verb.ACQUIRE);
    }

    Lease awaitSoon(CompletableFuture<Optional<Lease>> waiting) {
        return cluster.await(waiting, SOON).orElseThrow();
    }
}
