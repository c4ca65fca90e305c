// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.Deployment.Topology;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.RedlockOptionsBuilder;
import io.camelredlock.core.Takeover;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisOptionsBuilder;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.testkit.JvmProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * The last part of {@link EventCosts}: the seconds until a member gets a free lock after members were started or
 * killed, and how often it is refused meanwhile. {@code rollCall} has the settings of the manual, and the other modes
 * have the defaults.
 */
final class MemberEvents {

    private static final long PERIOD_MILLIS = 100;
    private static final Duration WHOLE_WAIT = Duration.ofMinutes(3);
    private static final Duration SHORT_LIFE = Duration.ofSeconds(5);

    private final Deployment servers;
    private final Member member;
    private final List<Row> rows = new ArrayList<>();
    private long startNanos;
    private long refusals;

    private MemberEvents(Deployment servers, Topology topology, Takeover mode) {
        this.servers = servers;
        this.member = new Member(servers.address(), topology, mode);
    }

    public static void main(String[] arguments) throws InterruptedException, ExecutionException {
        List<Callable<List<Row>>> cases = new ArrayList<>();
        for (Topology topology : List.of(Topology.ONE_SERVER, Topology.ONE_ADDRESS, Topology.SENTINEL)) {
            cases.add(() -> measure(topology, Takeover.GUARDED));
            cases.add(() -> measure(topology, Takeover.ROLL_CALL));
        }
        cases.add(() -> measure(Topology.ONE_SERVER, Takeover.MARKER));
        Report report = new Report("member-events");
        ExecutorService sideBySide = Executors.newCachedThreadPool();
        try {
            for (Future<List<Row>> result : sideBySide.invokeAll(cases, 15, TimeUnit.MINUTES)) {
                result.get().forEach(report::add);
            }
        } finally {
            sideBySide.shutdownNow();
        }
        report.print();
    }

    private static List<Row> measure(Topology topology, Takeover mode) throws InterruptedException {
        try (Deployment servers = new Deployment(topology, false)) {
            MemberEvents events = new MemberEvents(servers, topology, mode);
            events.kills();
            events.besideRunningMember();
            return events.rows;
        }
    }

    private void kills() throws InterruptedException {
        runUntilServed("warm-up", WHOLE_WAIT);
        rows.clear();
        killOnlyMember();
        runUntilServed("restart after a kill", WHOLE_WAIT);
        killOnlyMember();
        runUntilServed("runs of 5 s after a kill", SHORT_LIFE);
        killOnlyMember();
        TimeUnit.MINUTES.sleep(1);
        runUntilServed("run a minute after a kill", WHOLE_WAIT);
    }

    private void killOnlyMember() throws InterruptedException {
        CountDownLatch served = new CountDownLatch(1);
        try (JvmProcess process = JvmProcess.of(Member.class)
                .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")
                .arguments(
                        member.address(),
                        member.topology().name(),
                        member.mode().name())
                .onLine(line -> served.countDown())
                .start()) {
            served.await();
            process.kill();
        }
    }

    private void runUntilServed(String event, Duration life) throws InterruptedException {
        begin();
        while (System.nanoTime() - startNanos < WHOLE_WAIT.toNanos()) {
            long endNanos = System.nanoTime() + life.toNanos();
            try (Redlock run = member.connect()) {
                if (isServedBy(endNanos, run)) {
                    end(event, true, "-");
                    return;
                }
            }
        }
        end(event, false, "-");
    }

    private void besideRunningMember() throws InterruptedException {
        try (Redlock running = member.connect()) {
            Lease held = hold(running, "older");
            runUntilServed("start beside another member", WHOLE_WAIT);
            Thread.sleep(SHORT_LIFE.toMillis()); // A roll call would miss a member that has only just stopped.
            if (member.topology() == Topology.ONE_SERVER) {
                joinWithoutInfo(running, held);
                servers.master().command("SAVE");
                servers.master().kill();
                servers.master().restart();
                awaitLock("Redis restarts with its data", running, held);
            } else if (member.topology() == Topology.ONE_ADDRESS) {
                loseKeyOfOtherMember(running, held);
            }
        }
    }

    private void loseKeyOfOtherMember(Redlock running, Lease held) throws InterruptedException {
        try (Redlock other = member.connect()) {
            hold(other, "first").release();
            servers.failOverAround(() -> hold(other, "late"));
            awaitLock("the new master lacks a long job's key", running, held);
        }
    }

    private void joinWithoutInfo(Redlock running, Lease held) throws InterruptedException {
        servers.master().command("ACL", "SETUSER", "blind", "on", ">password", "~*", "&*", "+@all", "-info");
        Redlock blind = member.connect(JedisOptions.builder().username("blind").password("password"));
        try (blind) {
            Thread.sleep(SHORT_LIFE.toMillis());
            awaitLock("a member without INFO has joined", running, held);
        }
    }

    private static Lease hold(Redlock engine, String name) {
        return engine.acquireAsync(engine.request(name).timeout(WHOLE_WAIT).autoExtend(true))
                .join()
                .orElseThrow();
    }

    private void awaitLock(String event, Redlock running, Lease held) throws InterruptedException {
        begin();
        boolean isServed = isServedBy(startNanos + WHOLE_WAIT.toNanos(), running);
        end(event, isServed, held.isValid() ? "kept" : "lost");
    }

    private boolean isServedBy(long endNanos, Redlock engine) throws InterruptedException {
        while (endNanos - System.nanoTime() > 0) {
            if (EventCosts.isServed(engine, UUID.randomUUID().toString())) {
                return true;
            }
            refusals++;
            Thread.sleep(PERIOD_MILLIS);
        }
        return false;
    }

    private void begin() {
        startNanos = System.nanoTime();
        refusals = 0;
    }

    private void end(String event, boolean isServed, String lease) {
        rows.add(new Row()
                .with("event", event)
                .with("topology", EventCosts.words(member.topology()))
                .with("takeover", EventCosts.words(member.mode()))
                .with("secondsToLock", isServed ? (System.nanoTime() - startNanos) / 1e9 : Double.NaN)
                .with("refusals", refusals)
                .with("lease", lease));
    }

    /** The settings of all members of one case. */
    record Member(String address, Topology topology, Takeover mode) {

        /** Takes one lock, releases it, and waits to be killed. */
        public static void main(String[] arguments) throws IOException {
            Member settings = new Member(arguments[0], Topology.valueOf(arguments[1]), Takeover.valueOf(arguments[2]));
            try (Redlock engine = settings.connect()) {
                hold(engine, UUID.randomUUID().toString()).releaseAsync();
                System.out.println("served");
                System.in.readAllBytes();
            }
        }

        Redlock connect() {
            return connect(JedisOptions.builder());
        }

        Redlock connect(JedisOptionsBuilder nodes) {
            RedlockOptionsBuilder options = RedlockOptions.builder().takeover(mode);
            if (mode.hasRollCall()) {
                options.ttl(Duration.ofSeconds(20))
                        .extendPeriod(Duration.ofSeconds(topology == Topology.SENTINEL ? 2 : 1))
                        .stepDownMargin(Duration.ofSeconds(2));
            }
            if (mode.hasRollCall() && topology != Topology.SENTINEL) {
                nodes.addressLag(Duration.ofSeconds(topology == Topology.ONE_ADDRESS ? 10 : 0));
            }
            return JedisRedlock.connect(nodes.nodes(address).build(), options.build());
        }
    }
}
