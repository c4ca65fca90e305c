// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation.scenario;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ClientClock;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.model.VirtualTime;
import io.camelredlock.core.simulation.SecondRounds;
import io.camelredlock.core.spi.Environment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Five processes with wrong wall clocks take one lock in turn. After every five grants another minority of nodes fails,
 * restarts empty or restores an old snapshot.
 */
final class FencingContest {

    private static final Duration TTL = Duration.ofSeconds(1);
    private static final int PROCESSES = 5;
    private static final int HOLD_MILLIS = 10;
    private static final long MILLI = 1_000_000;

    private final VirtualTime time = new VirtualTime();
    private final SplittableRandom random;
    private final List<ModelServer> servers;
    private final long wallOffMillis;
    private final boolean nodesFail;
    private List<ModelServer> failed = List.of();
    private long highest;
    private int grants;
    private int outOfOrder;
    private int raised;

    FencingContest(long seed, int nodes, Duration wallOff, boolean nodesFail) {
        this.random = new SplittableRandom(seed);
        this.wallOffMillis = wallOff.toMillis();
        this.nodesFail = nodesFail;
        this.servers = IntStream.rangeClosed(1, nodes)
                .mapToObj(number -> new ModelServer(time, "node-" + number))
                .toList();
        servers.forEach(server -> server.longest(TTL));
    }

    /** Runs until this number of grants. */
    FencingContest run(int acquisitions) {
        for (int i = 0; i < PROCESSES; i++) {
            join(i);
        }
        while (grants < acquisitions) {
            time.pass(TTL);
        }
        return this;
    }

    int grants() {
        return grants;
    }

    /** Grants whose token was not above all before. */
    int outOfOrder() {
        return outOfOrder;
    }

    /** Grants whose tokens took a second round trip. */
    int raised() {
        return raised;
    }

    private void join(int number) {
        // one of them is as fast as can be, one as slow, the others between
        long offMillis = wallOffMillis * (2 * number - (PROCESSES - 1)) / (PROCESSES - 1);
        ClientClock clock = new ClientClock(time, 1, Duration.ofMillis(offMillis));
        List<ModelNode> links = new ArrayList<>();
        servers.forEach(server -> links.add(new ModelNode(time, clock, server)));
        links.forEach(link -> link.delay(() -> random.nextInt(200_000)));
        links.forEach(link -> link.checkEvery(TTL.dividedBy(4)));
        RedlockOptions options = RedlockOptions.builder()
                .ttl(TTL)
                .takeover(Takeover.GUARDED)
                .memberId("m" + number)
                .build();
        SecondRounds rounds = new SecondRounds();
        Redlock redlock =
                new Redlock(links, options, new Environment(clock, clock, Runnable::run, random, () -> {}, rounds));
        contend(redlock, rounds);
    }

    private void contend(Redlock redlock, SecondRounds rounds) {
        LeaseRequest request = redlock.request("lock").timeout(TTL.multipliedBy(30));
        CompletionStage<Optional<Lease>> attempt = redlock.acquireAsync(request);
        attempt.whenComplete((lease, failure) -> {
            if (failure == null) {
                lease.ifPresent(this::granted);
                raised += rounds.hadOne() ? 1 : 0;
            }
            time.schedule(
                    () -> contend(redlock, rounds), (HOLD_MILLIS + random.nextLong(100)) * MILLI); // after the release
        });
    }

    private void granted(Lease lease) {
        long token = lease.fencingToken();
        outOfOrder += token > highest ? 0 : 1;
        highest = Math.max(highest, token);
        if (++grants % PROCESSES == 0 && nodesFail) {
            nextRound();
        }
        later(lease::releaseAsync, HOLD_MILLIS);
    }

    /** The nodes that failed come back, and others fail. */
    private void nextRound() {
        failed.forEach(server -> links(server, link -> link.down(false)));
        List<ModelServer> sound = new ArrayList<>(servers);
        sound.removeAll(failed);
        Collections.shuffle(sound, new java.util.Random(random.nextLong()));
        failed = List.copyOf(sound.subList(0, 1 + random.nextInt(servers.size() / 2)));
        failed.forEach(this::fail);
        servers.get(random.nextInt(servers.size())).save();
    }

    private void fail(ModelServer server) {
        switch (random.nextInt(3)) {
            case 0 -> links(server, link -> link.down(true));
            case 1 -> server.forget();
            default -> server.rewind();
        }
    }

    private static void links(ModelServer server, Consumer<ModelNode> change) {
        server.links().forEach(change);
    }

    private void later(Runnable action, int withinMillis) {
        time.schedule(action, random.nextLong(withinMillis * MILLI));
    }
}
