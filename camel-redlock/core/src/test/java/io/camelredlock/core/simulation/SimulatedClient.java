// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ClientClock;
import io.camelredlock.core.model.Exhaustion;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.model.VirtualTime;
import io.camelredlock.core.simulation.Figures.Figure;
import io.camelredlock.core.spi.Environment;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** One process of a {@link Simulation}, with its clock, connections, engine and workload. */
final class SimulatedClient {

    /** The messages of a healthy network take up to 0.2 ms. */
    private static final int SHORT_NANOS = 200_000;

    private final World world;
    private final SplittableRandom random;
    private final ClientClock clock;
    private final Exhaustion exhaustion;
    private final List<ModelNode> links;
    private final SecondRounds secondRounds = new SecondRounds();
    private final WaitReferee waits;
    private final int slowestNanos;
    private final Redlock redlock;
    private final Function<SimulatedClient, Work> working;
    private final Work work;

    /** The workload of a process. */
    interface Work {

        void begin();

        /** Releases and acquires once more, after the faults have ended. */
        void wantOnceMore();

        /** Describes the request that is still open; empty if there is none. */
        String missing();

        /** Counts the grants to the callers of bursts, behind which the last request may have to stand in line. */
        default int grantsInBursts() {
            return 0;
        }

        /** Receives a hand-over string, possibly a duplicate. */
        default void adopt(String handover, List<String> locks) {}
    }

    /** The state that all processes share. */
    record World(
            VirtualTime time,
            SplittableRandom random,
            List<ModelServer> servers,
            Referee referee,
            Figures figures,
            Post post,
            Answers answers,
            Set<Extra> extras) {

        boolean sparesMajority() {
            return extras.contains(Extra.HEALTHY_MAJORITY);
        }

        /**
         * Whether holders do long work. They do none where released hashes expire at once, which would erase claims as
         * no real server does.
         */
        boolean hasLongWork() {
            return servers.get(0).records().releasedMillis() > 0;
        }

        /** Whether most holders do long work, and the usual faults are too rare to end it. */
        boolean isAboutWork() {
            return extras.contains(Extra.OUTAGES) || extras.contains(Extra.ABSENCES);
        }

        /** How many nodes may fail. They are the first ones. */
        int faultyNodes() {
            return sparesMajority() ? (servers.size() - 1) / 2 : servers.size();
        }

        /** The lock that the processes compete for now. */
        Resource lock() {
            return extras.contains(Extra.NEW_NAMES)
                    ? Resource.lock("lock-" + time.nanos() / 2_000_000_000)
                    : LockUser.LOCK;
        }
    }

    /** {@code wallOff}: how wrong its wall clock is. */
    SimulatedClient(World world, RedlockOptions options, Duration wallOff, Function<SimulatedClient, Work> working) {
        this.world = world;
        this.random = world.random();
        // To a process with a much slower clock, every node seems to step, so none is clean.
        double rate = (random.nextDouble() - 0.5) * (random.nextBoolean() && !world.sparesMajority() ? 0.008 : 0.001);
        clock = new ClientClock(world.time(), 1 + rate, wallOff);
        exhaustion = new Exhaustion(clock, random);
        waits = new WaitReferee(world, options, secondRounds);
        boolean isFar = world.extras().contains(Extra.SLOW_REPLIES) && random.nextInt(3) > 0;
        slowestNanos = isFar ? 1 + random.nextInt((int) options.nodeTimeout().toNanos() / 5 * 2) : SHORT_NANOS;
        world.figures().add(Figure.PROCESS_FAR_AWAY, isFar ? 1 : 0);
        links = world.servers().stream()
                .map(server -> new ModelNode(world.time(), clock, server))
                .toList();
        links.forEach(link -> {
            link.delay(this::shortDelay);
            link.sendAs(options);
            link.checkEvery(options.maxTtl().dividedBy(4));
            if (options.takeover() == Takeover.ROLL_CALL) {
                link.checkNewData();
            }
        });
        redlock = new Redlock(links, options, environment());
        world.referee().work().watch(this);
        this.working = working;
        work = working.apply(this);
    }

    private Environment environment() {
        return world.extras().contains(Extra.NO_THREADS) || world.extras().contains(Extra.ONE_ERROR)
                ? new Environment(clock, exhaustion, exhaustion, exhaustion, () -> {}, waits)
                : new Environment(clock, clock, Runnable::run, random, () -> {}, waits);
    }

    World world() {
        return world;
    }

    ClientClock clock() {
        return clock;
    }

    Redlock redlock() {
        return redlock;
    }

    SecondRounds secondRounds() {
        return secondRounds;
    }

    WaitReferee waits() {
        return waits;
    }

    Exhaustion exhaustion() {
        return exhaustion;
    }

    List<ModelNode> links() {
        return links;
    }

    Work work() {
        return work;
    }

    /** Creates the same workload for a replacement process. */
    Function<SimulatedClient, Work> working() {
        return working;
    }

    long shortDelay() {
        return random.nextInt(slowestNanos);
    }

    void pause(Duration duration) {
        clock.pause(duration);
    }

    void kill() {
        clock.kill();
        links.forEach(ModelNode::leave);
    }

    /**
     * The engine's answer, which must come within that time; a failed future if the engine throws because the machine
     * fails.
     */
    <T> CompletionStage<T> ask(String what, Duration atMost, Supplier<CompletionStage<T>> question) {
        try {
            return world.answers().expect(what, clock, atMost, question.get());
        } catch (Exhaustion.NoMemory | Exhaustion.Broken simulated) {
            return CompletableFuture.failedFuture(simulated);
        }
    }

    void later(Runnable action, int withinMillis) {
        clock.schedule(action, 1 + random.nextInt(withinMillis * 1000) * 1000L);
    }
}
