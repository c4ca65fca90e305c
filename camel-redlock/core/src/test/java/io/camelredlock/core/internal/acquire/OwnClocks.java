// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ClientClock;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.spi.ClockSample;
import io.camelredlock.core.spi.Environment;
import io.camelredlock.core.spi.Evidence;
import io.camelredlock.core.spi.Scheduler;
import io.camelredlock.core.spi.Ticker;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Timer;

/** One process whose clocks and timers a test can distort. */
final class OwnClocks implements Ticker, Scheduler {

    private final ClientClock clock;
    private final ModelCluster.Member member;
    private long steppedNanos;
    private double timers = 1;

    OwnClocks(ModelCluster cluster, Takeover takeover, Duration ttl) {
        clock = new ClientClock(cluster.time(), 1);
        List<ModelNode> links = cluster.servers().stream()
                .map(server -> new ModelNode(cluster.time(), clock, server))
                .toList();
        links.forEach(link -> link.checkEvery(ttl.dividedBy(4)));
        RedlockOptions options = RedlockOptions.builder()
                .ttl(ttl)
                .takeover(takeover)
                .memberId("own")
                .build();
        Environment environment = new Environment(this, this, Runnable::run, new Random(3), () -> {});
        List<RewritingNode> nodes = links.stream()
                .map(link -> new RewritingNode(link, this::stamped))
                .toList();
        member = new ModelCluster.Member(links, new Redlock(nodes, options, environment));
    }

    ModelCluster.Member member() {
        return member;
    }

    /** Sets the wall clock forward. This process has no other clock to detect a suspension. */
    void stepWallClock(Duration ahead) {
        steppedNanos += ahead.toNanos();
    }

    /** Timers fire after that part of their time. */
    void timersFireAfter(double part) {
        timers = part;
    }

    /** Pauses the process. */
    void pause(Duration duration) {
        clock.pause(duration);
    }

    @Override
    public long nanos() {
        return clock.nanos() + steppedNanos;
    }

    @Override
    public long doubtfulNanos() {
        return steppedNanos;
    }

    @Override
    public long wallMillis() {
        return clock.wallMillis() + steppedNanos / 1_000_000;
    }

    @Override
    public Timer schedule(Runnable task, long delayNanos) {
        return clock.schedule(task, (long) Math.ceil(delayNanos * timers));
    }

    /** The connection notes by our stepped clock when it sent and received. */
    private Evidence stamped(Evidence shown) {
        ClockSample clock = shown.clock();
        return shown.withClock(new ClockSample(
                clock.nodeMillis(), clock.sentNanos() + steppedNanos, clock.receivedNanos() + steppedNanos));
    }
}
