// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.drill;

import static io.camelredlock.testkit.internal.drill.DrillCluster.require;

import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.internal.server.TempFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Starts and steers the members of a drill of a method. The drill's thread and its check use it in turn. */
public final class BeanCluster implements AutoCloseable {

    private static final Duration LONGEST_START = Duration.ofMinutes(3);
    private static final long POLL_MILLIS = 50;

    private final RedisNodes redis;
    private final Class<?> application;
    private final DrilledMethod method;
    private final Map<String, String> properties;
    private final List<BeanMember> started = new CopyOnWriteArrayList<>();
    private final Path logs;
    private boolean keepsLogs;

    public BeanCluster(RedisNodes redis, Class<?> application, DrilledMethod method, Map<String, String> properties) {
        this.redis = redis;
        this.application = application;
        this.method = method;
        this.properties = properties;
        try {
            logs = Files.createTempDirectory("bean-drill-"); // The kit's own folders end with this JVM.
        } catch (IOException e) {
            throw new UncheckedIOException("The drill cannot create a folder for its logs", e);
        }
    }

    /**
     * Starts members until two run, and returns their ports. They start in turn, because each may create the same
     * tables.
     */
    public List<Integer> startTwo() throws InterruptedException {
        while (running().count() < 2) {
            JvmProcess.Builder jvm = JvmProcess.of(ProbedApplication.class)
                    .jvmOptions("-XX:TieredStopAtLevel=1")
                    .arguments(application.getName(), method.bean().getName(), method.name());
            BeanMember member = new BeanMember(started.size() + 1, redis.links(), logs, jvm, properties);
            started.add(member);
            require(
                    await(LONGEST_START, member::isReady),
                    "Member " + started.size() + " did not start, or could get no lock from the drill's Redis, within "
                            + LONGEST_START.toSeconds() + " s.");
        }
        return running().map(BeanMember::port).toList();
    }

    private Stream<BeanMember> running() {
        return started.stream().filter(BeanMember::isAlive);
    }

    /** Returns whether the condition has come true in time. It fails if a member ends by itself. */
    public boolean await(Duration atMost, BooleanSupplier condition) throws InterruptedException {
        long start = System.nanoTime();
        while (true) {
            boolean isTrue = condition.getAsBoolean();
            started.forEach(BeanMember::requireNoUnaskedEnd);
            if (isTrue || System.nanoTime() - start > atMost.toNanos()) {
                return isTrue;
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    public Stream<ObservedCall> calls() {
        return started.stream().flatMap(BeanMember::calls);
    }

    /** Returns each tick that has entered the method, once, and the oldest first. */
    public List<Instant> ticks() {
        return calls().map(ObservedCall::tick)
                .filter(tick -> tick != 0)
                .distinct()
                .sorted()
                .map(Instant::ofEpochMilli)
                .toList();
    }

    public boolean runsNoTick() {
        return running().flatMap(BeanMember::calls).allMatch(call -> call.tick() == 0 || call.hasEnded());
    }

    /** Returns whether no call runs or waits for its lock, and none has for this long. */
    public boolean isQuietFor(Duration time) {
        long since = System.currentTimeMillis() - time.toMillis();
        return running().flatMap(BeanMember::calls).allMatch(call -> call.hasEnded() && call.lastSeen() < since);
    }

    /**
     * Holds the next call that reaches a commit or the end of its body, on either member. The members then skip the
     * later ticks of a job until {@link #resumeTicks}.
     */
    public Optional<ObservedCall> holdNextCall(Duration atMost) throws InterruptedException {
        long since = System.currentTimeMillis();
        tellAll(CallProbe.HOLD);
        await(atMost, () -> calls().anyMatch(call -> call.wasHeldSince(since)));
        Optional<ObservedCall> first =
                calls().filter(call -> call.wasHeldSince(since)).findFirst();
        first.ifPresent(held -> {
            tellAll(CallProbe.LAST_TICK + held.tick());
            running().filter(member -> !member.equals(memberOf(held))).forEach(BeanMember::letGo);
        });
        return first;
    }

    /** Lets the members skip all firings of a job until {@link #resumeTicks}. */
    public void skipTicks() {
        tellAll(CallProbe.LAST_TICK + 1);
    }

    public void resumeTicks() {
        tellAll(CallProbe.LAST_TICK + 0);
    }

    private void tellAll(String command) {
        running().forEach(member -> member.tell(command));
    }

    public BeanMember memberOf(ObservedCall call) {
        return started.get(call.member() - 1);
    }

    public void cutOffAll() {
        started.forEach(member -> member.links().cut());
    }

    public void reconnectAll() {
        started.forEach(member -> member.links().heal());
    }

    public void killRedis() {
        redis.get(0).kill();
    }

    public void restartRedisEmpty() {
        redis.get(0).restartEmpty();
    }

    /** Returns the folder of the logs, which then outlasts the drill. */
    public Path keepLogs() {
        keepsLogs = true;
        return logs;
    }

    @Override
    public void close() {
        boolean wasInterrupted = Thread.interrupted(); // A test's time-out must not end the kills half-way.
        started.forEach(BeanMember::close);
        if (!keepsLogs) {
            TempFolder.discard(logs);
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
