// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.RedlockOptionsBuilder;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** A worker and its rival with the default durations, in virtual time. */
final class DoubtScene {

    final ModelCluster cluster;
    final Member worker;
    final Member rival;

    DoubtScene(int nodes) {
        this(nodes, Takeover.GUARDED, RedlockOptions.builder());
    }

    DoubtScene(int nodes, Takeover mode, RedlockOptionsBuilder options) {
        cluster = new ModelCluster(nodes, mode);
        cluster.servers().forEach(server -> server.longest(RedlockOptions.LONGEST_MIXED_TTL));
        worker = cluster.member("worker", options);
        rival = cluster.member("rival", options);
        pass(30);
    }

    static LeaseRequest request(Member member) {
        return member.redlock().request("stock").autoExtend(true).timeout(LeaseRequest.FOREVER);
    }

    static CompletableFuture<Optional<Lease>> waiter(Member member) {
        return member.redlock().acquireAsync(request(member));
    }

    /** Takes the lock as a step or a call does, whose member will see the end of the work. */
    Lease work() {
        return work(UnaryOperator.identity());
    }

    Lease work(UnaryOperator<LeaseRequest> change) {
        Redlock engine = worker.redlock();
        Lease lease = within(60, engine.acquireAsync(change.apply(request(worker))));
        engine.threadLocks().keepOthersOut(lease);
        return lease;
    }

    Lease within(int seconds, CompletableFuture<Optional<Lease>> waiter) {
        return cluster.await(waiter, Duration.ofSeconds(seconds)).orElseThrow();
    }

    static void cut(Member member, boolean isCut) {
        member.links().forEach(link -> link.down(isCut));
    }

    void outage(boolean isOn) {
        cut(rival, isOn); // The rival returns first.
        cluster.pass(Duration.ofMillis(100));
        cut(worker, isOn);
    }

    void pass(int seconds) {
        cluster.pass(Duration.ofSeconds(seconds));
    }
}
