// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.RedlockOptionsBuilder;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.spi.Environment;
import io.camelredlock.core.spi.Metrics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/** N model servers and any number of engines on them, in one virtual time. */
public final class ModelCluster {

    private static final Duration STEP = Duration.ofNanos(100_000);

    private final VirtualTime time = new VirtualTime();
    private final List<ModelServer> servers;
    private final Random random = new Random(7);

    private final Takeover takeover;

    public ModelCluster(int nodes) {
        this(nodes, Takeover.GUARDED);
    }

    public ModelCluster(int nodes, Takeover takeover) {
        this(nodes, takeover, new ModelStore());
    }

    /** The servers keep data of this kind. */
    public ModelCluster(int nodes, Takeover takeover, ServerData kind) {
        this.takeover = takeover;
        servers = IntStream.rangeClosed(1, nodes)
                .mapToObj(number -> new ModelServer(time, "node-" + number, kind.empty()))
                .toList();
    }

    public VirtualTime time() {
        return time;
    }

    public List<ModelServer> servers() {
        return servers;
    }

    /** A member with an engine and connections of its own. */
    public Member member(String id, RedlockOptionsBuilder options) {
        return member(id, options, Metrics.NONE);
    }

    public Member member(String id, RedlockOptionsBuilder options, Metrics metrics) {
        return member(id, options, metrics, new ClientClock(time, 1));
    }

    /** A member whose own wall clock is ahead by so much. */
    public Member member(String id, Duration wallAhead) {
        RedlockOptionsBuilder options = RedlockOptions.builder().ttl(Duration.ofSeconds(3));
        return member(id, options, Metrics.NONE, new ClientClock(time, 1, wallAhead));
    }

    private Member member(String id, RedlockOptionsBuilder options, Metrics metrics, ClientClock clock) {
        List<ModelNode> links = new ArrayList<>();
        servers.forEach(server -> links.add(new ModelNode(time, clock, server)));
        RedlockOptions built = options.memberId(id).takeover(takeover).build();
        for (ModelNode link : links) {
            link.sendAs(takeover);
            link.checkEvery(built.maxTtl().dividedBy(4));
            if (takeover.hasRollCall()) {
                link.confirmBy(Confirming.UNOPPOSED);
                link.checkNewData();
            }
        }
        Environment environment = new Environment(clock, clock, Runnable::run, random, () -> {}, metrics);
        return new Member(links, new Redlock(links, built, environment));
    }

    public Member member(String id) {
        return member(id, RedlockOptions.builder().ttl(Duration.ofSeconds(3)));
    }

    public void pass(Duration duration) {
        time.pass(duration);
    }

    /** Counts the servers on which the lock is held. */
    public long holders(String lock) {
        return servers.stream()
                .filter(server -> server.isHeld(Resource.lock(lock)))
                .count();
    }

    /** One engine and its connections. */
    public record Member(List<ModelNode> links, Redlock redlock) {

        public ModelNode link(int number) {
            return links.get(number);
        }
    }

    /** Lets time pass until the stage completes, and fails if that takes too long. */
    public <T> T await(CompletionStage<T> stage, Duration atMost) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        long until = time.nanos() + atMost.toNanos();
        while (!future.isDone() && time.nanos() < until) {
            time.pass(STEP);
        }
        assertThat(future).as("done within %s", atMost).isDone();
        return future.join();
    }

    public <T> T await(CompletionStage<T> stage) {
        return await(stage, Duration.ofSeconds(1));
    }

    /** Awaits the stage and returns its failure. */
    public Throwable awaitFailure(CompletionStage<?> stage) {
        return await(stage.handle((value, failure) -> {
            assertThat(failure).as("failure instead of %s", value).isNotNull();
            return failure instanceof CompletionException ? failure.getCause() : failure;
        }));
    }

    /** The lease of one attempt. */
    public Optional<Lease> tryAcquire(Member member, String... resources) {
        LeaseRequest request = member.redlock().request(resources).timeout(Duration.ZERO);
        return await(member.redlock().acquireAsync(request));
    }
}
