// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.clients.Samples;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Measures for each {@link CrashSetup} how long a route stands still after its leader's crash, and how often
 * a term outlasts a fault. The set-ups run side by side, each with its own servers and two member JVMs.
 * {@code parts=crash,fault} selects events.
 */
final class QuickTakeover {

    /** Longer than any ttl here, so a term that still runs has been extended since the fault. */
    private static final Duration AFTERMATH = Duration.ofSeconds(23);

    /** How long a master stays away once it has been replaced. Among three masters, that is longer than the ttl. */
    private static final Duration ABSENCE = Duration.ofSeconds(4);

    private final CrashSetup setup;
    private final RedisNodes servers;
    private final RouteGroup group;
    private final Samples crashes = new Samples();

    private interface Fault {
        void inject() throws InterruptedException;
    }

    private QuickTakeover(CrashSetup setup) {
        this.setup = setup;
        this.servers = setup.startServers();
        this.group = setup.newGroup(servers);
    }

    public static void main(String[] arguments) throws Exception {
        String parts = System.getProperty("parts", "crash,fault");
        Scale scale = Scale.of(arguments);
        Report report = new Report("quick-takeover");
        List<QuickTakeover> all =
                Stream.of(CrashSetup.values()).map(QuickTakeover::new).toList();
        try {
            addMembers(all);
            for (QuickTakeover series : all) {
                series.group.awaitRoutes(1);
            }
            if (parts.contains("crash")) {
                measureCrashes(all, scale.pick(1, 7), report);
            }
            if (parts.contains("fault")) {
                measureFaults(all, scale, report);
            }
        } finally {
            all.forEach(series -> series.group.close());
            all.forEach(series -> series.servers.close());
        }
        report.print();
    }

    /** Only one JVM starts at a time, so that the leaders keep a core. */
    private static void addMembers(List<QuickTakeover> all) throws IOException {
        for (QuickTakeover series : all) {
            RouteGroup.addMembers(List.of(series.group));
        }
    }

    /** All leaders crash together, so that no JVM starts during a takeover. */
    private static void measureCrashes(List<QuickTakeover> all, int count, Report report)
            throws IOException, InterruptedException {
        for (int round = 0; round < count; round++) {
            addMembers(all);
            settle();
            all.forEach(series -> series.group.killLeader());
            for (QuickTakeover series : all) {
                series.group.measureTakeover(series.crashes);
            }
        }
        all.forEach(series -> report.add(withGaps(series.row("the leader crashes", count), series.crashes)));
    }

    private static void measureFaults(List<QuickTakeover> all, Scale scale, Report report) throws Exception {
        addMembers(all);
        Thread.sleep(AFTERMATH.toMillis()); // A roll call would still miss the last dead member.
        List<Callable<List<Row>>> tasks = new ArrayList<>();
        all.forEach(series -> tasks.add(() -> series.allFaults(scale)));
        ExecutorService sideBySide = Executors.newCachedThreadPool();
        try {
            for (Future<List<Row>> rows : sideBySide.invokeAll(tasks)) {
                rows.get().forEach(report::add);
            }
        } finally {
            sideBySide.shutdownNow();
        }
    }

    private List<Row> allFaults(Scale scale) throws InterruptedException {
        return List.of(
                faults("a master is killed", scale.pick(1, 15), () -> failMaster(RedisNode::kill)),
                faults("a master hangs", scale.pick(1, 15), () -> failMaster(RedisNode::freeze)),
                faults("the leader freezes for half a ttl", scale.pick(1, 3), group::freezeLeaderForHalfATtl));
    }

    /** The gaps are those of the faults that ended the term. */
    private Row faults(String event, int count, Fault fault) throws InterruptedException {
        Samples gaps = new Samples();
        for (int round = 0; round < count; round++) {
            settle();
            long term = group.awaitTerm();
            fault.inject();
            Thread.sleep(AFTERMATH.toMillis());
            if (group.awaitTerm() != term) {
                group.measureLatestGap(gaps);
            }
        }
        Row row = row(event, count).with("termsKept", count - gaps.size());
        return gaps.size() == 0 ? row : withGaps(row, gaps);
    }

    private void failMaster(Consumer<RedisNode> fault) throws InterruptedException {
        RedisNode master = setup.hasSentinels() ? servers.replication().master(0) : servers.get(0);
        fault.accept(master);
        if (setup.hasSentinels()) {
            servers.replication().awaitPromotion(master);
        }
        Thread.sleep(ABSENCE.toMillis());
        master.kill();
        master.restartEmpty();
        if (setup.hasSentinels()) {
            servers.replication().heal();
        }
    }

    /** The random part lets an event meet the timers of members and Sentinels at any point. */
    private static void settle() throws InterruptedException {
        Thread.sleep(ThreadLocalRandom.current().nextInt(2_000, 4_000));
    }

    private Row row(String event, int count) {
        return new Row().with("setup", setup.name()).with("event", event).with("samples", count);
    }

    private static Row withGaps(Row row, Samples gaps) {
        return row.with("medianMs", gaps.medianMicros() / 1e3).with("maxMs", gaps.maxMicros() / 1e3);
    }
}
