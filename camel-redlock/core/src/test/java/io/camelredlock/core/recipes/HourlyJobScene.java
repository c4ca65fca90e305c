// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.RedlockOptionsBuilder;
import io.camelredlock.core.model.BlockingCall;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.recipes.JobStatus.Event;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Members of an hourly job meet outages, with default options and in virtual time. */
abstract class HourlyJobScene {

    static final Duration SECOND = Duration.ofSeconds(1);
    static final Duration MINUTE = Duration.ofMinutes(1);
    static final Duration HOUR = Duration.ofHours(1);

    enum Outage {
        EMPTY_RESTART,
        LONG_RESTART,
        /** Outlasts a doubt. */
        HANG,
        /** Leaves a lease in doubt, after which it goes on. */
        SHORT_HANG;

        boolean isHang() {
            return this == HANG || this == SHORT_HANG;
        }

        Duration length() {
            return Duration.ofSeconds(
                    switch (this) {
                        case EMPTY_RESTART -> 1;
                        case LONG_RESTART, SHORT_HANG -> 12;
                        case HANG -> 42;
                    });
        }
    }

    final List<Event> events = new ArrayList<>();
    ModelCluster cluster = new ModelCluster(1);
    Instant tick = Instant.EPOCH;

    void play(Outage outage) {
        List<ModelNode> links = cluster.servers().stream()
                .flatMap(server -> server.links().stream())
                .toList();
        links.forEach(outage.isHang() ? ModelNode::freeze : link -> link.down(true));
        cluster.pass(outage.length());
        if (!outage.isHang()) {
            cluster.servers().forEach(outage == Outage.EMPTY_RESTART ? ModelServer::forget : ModelServer::restart);
        }
        // The worker returns last, so that the others get the lock first.
        for (int index = links.size() - 1; index >= 0; index--) {
            if (outage.isHang()) {
                links.get(index).thaw();
            } else {
                links.get(index).down(false);
            }
        }
    }

    Instant now() {
        return Instant.ofEpochMilli(cluster.time().wallMillis());
    }

    /** A member of an hourly job. A run that falls to it waits in {@code threads} until the test starts it. */
    final class Member {

        final Queue<Runnable> threads = new ArrayDeque<>();
        final List<ModelNode> links;
        final Redlock engine;
        final ScheduledJob job;

        Member(String id) {
            this(id, RedlockOptions.builder());
        }

        Member(String id, RedlockOptionsBuilder options) {
            ModelCluster.Member member = cluster.member(id, options);
            links = member.links();
            engine = member.redlock();
            job = new ScheduledJob(engine, "report", Schedule.every(HOUR));
            job.addListener(events::add);
            tick = Instant.ofEpochMilli(now().toEpochMilli() / HOUR.toMillis() * HOUR.toMillis());
        }

        void fire(Instant time) {
            job.run(time, threads::add, run -> {});
        }

        boolean hasBegun() {
            return !threads.isEmpty();
        }

        JobRun begin(LeaseRequest request) {
            return cluster.await(job.begin(tick, request, true), MINUTE).orElseThrow();
        }

        /** Runs the tick here while the others wait for it. The job would only log a failed assertion of its task. */
        void work(List<Member> others, Consumer<JobRun> task) {
            CompletableFuture<Runnable> thread = new CompletableFuture<>();
            CompletableFuture<Boolean> ended = new CompletableFuture<>();
            job.run(tick, thread::complete, run -> {
                try {
                    task.accept(run);
                    ended.complete(true);
                } catch (RuntimeException | AssertionError failed) {
                    ended.completeExceptionally(failed);
                }
            });
            Runnable work = cluster.await(thread, MINUTE);
            others.forEach(other -> other.fire(tick));
            cluster.pass(SECOND);
            work.run();
            assertThat(ended.getNow(false)).as("the task has run").isTrue();
        }

        void closeEngine() {
            cluster.await(BlockingCall.begin(cluster.time(), () -> {
                engine.close();
                return true;
            }));
        }
    }
}
