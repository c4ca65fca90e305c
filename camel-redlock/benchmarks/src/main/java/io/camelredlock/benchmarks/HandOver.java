// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.clients.ClientProcess;
import io.camelredlock.benchmarks.clients.Samples;
import io.camelredlock.benchmarks.routes.KubernetesPods;
import io.camelredlock.benchmarks.routes.RouteMember.Service;
import io.camelredlock.benchmarks.routes.ZooKeeperNode;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * How long a {@code master:} route stands still when it changes hands: from the old leader's last message to the new
 * one's first. Every member is a JVM of its own. At a stop, a crash and a first move, the route goes to a new JVM that
 * has never run it. Camel's own cluster services take turns with ours. {@code parts=stop,crash,resign,move} selects
 * events, and {@code stops=5} sets the number of stops. {@code onlyReleases=true} leaves out the other
 * settings and services, whose members keep the cores busy.
 */
final class HandOver {

    /** A member that has only just started would wait a second before it starts its consumer. */
    private static final int SETTLE_MILLIS = 2_000;

    private static final long FILE_LOCK_PERIOD_MILLIS = 10_000;

    private final Report report = new Report("hand-over");
    private final List<String> parts =
            List.of(System.getProperty("parts", "stop,crash,resign,move").split(",", -1));
    private final List<AutoCloseable> opened = new ArrayList<>();
    private final Scale scale;

    private HandOver(Scale scale) {
        this.scale = scale;
    }

    public static void main(String[] arguments) throws Exception {
        HandOver benchmark = new HandOver(Scale.of(arguments));
        benchmark.compareServices();
        for (int nodes : new int[] {1, 3}) {
            benchmark.resign(nodes);
        }
        benchmark.move(2, benchmark.scale.pick(1, 5));
        benchmark.move(16, 1);
        benchmark.report.print();
        System.exit(0); // ZooKeeper leaves threads behind
    }

    private void compareServices() throws Exception {
        if (!parts.contains("stop") && !parts.contains("crash")) {
            return;
        }
        List<RouteGroup> groups = ours(Service.REDLOCK, 1, 1);
        boolean onlyReleases = Boolean.getBoolean("onlyReleases");
        groups.addAll(onlyReleases ? List.of() : oursWithOtherSettings());
        List<RouteGroup> engines = List.copyOf(groups);
        groups.addAll(onlyReleases ? List.of() : theirs());
        startLeaders(groups, 1);
        Map<String, Samples> stops = new LinkedHashMap<>();
        Map<String, Samples> crashes = new LinkedHashMap<>();
        int rounds = Integer.getInteger("stops", scale.pick(1, 7));
        for (int round = 0; parts.contains("stop") && round < rounds; round++) {
            addFollowers(groups);
            // The first stop of a round meets followers that still compile, so the order changes.
            for (RouteGroup engine : round % 2 == 0 ? engines : engines.reversed()) {
                stopLeaders(List.of(engine), stops);
            }
            // The others mostly wait, so they share their turn. The rounds cover the period in which the file lock is
            // polled.
            if (!onlyReleases) {
                Thread.sleep(FILE_LOCK_PERIOD_MILLIS * round / rounds);
                stopLeaders(groups.subList(engines.size(), groups.size()), stops);
            }
        }
        add("stop", stops);
        for (int round = 0; parts.contains("crash") && round < scale.pick(1, 5); round++) {
            addFollowers(groups);
            Calm.await();
            groups.forEach(RouteGroup::killLeader);
            measureTakeovers(groups, crashes);
        }
        add("crash", crashes);
        closeAll();
    }

    private void resign(int nodes) throws Exception {
        if (parts.contains("resign")) {
            List<RouteGroup> groups = ours(Service.REDLOCK, 1, nodes);
            startLeaders(groups, 1);
            addFollowers(groups);
            Map<String, Samples> gaps = new LinkedHashMap<>();
            for (int round = 0; round < scale.pick(2, 7); round++) {
                for (RouteGroup group : groups) {
                    Calm.await();
                    group.measureResignation(gaps.computeIfAbsent(group.name(), first -> new Samples()));
                }
                Thread.sleep(1_300); // a member that has resigned rests for a second
            }
            add(nodes == 1 ? "resign" : "resign, " + nodes + " nodes", gaps);
            closeAll();
        }
    }

    /**
     * A second member joins each group and gets half of its routes a ttl later. The next group's member starts only
     * after that move, so that its start does not take the cores from it.
     */
    private void move(int routes, int rounds) throws Exception {
        if (parts.contains("move")) {
            List<RouteGroup> groups = new ArrayList<>();
            for (int round = 0; round < rounds; round++) {
                groups.addAll(ours(Service.REDLOCK_BALANCED, routes, 1));
            }
            startLeaders(groups, routes);
            Map<String, Samples> gaps = new LinkedHashMap<>();
            for (RouteGroup group : groups) {
                RouteGroup.addMembers(List.of(group));
                group.measureMoves(routes / 2, gaps.computeIfAbsent(group.name(), first -> new Samples()));
            }
            add("first move of " + routes / 2, gaps);
            for (RouteGroup group : groups) {
                group.giveBack(routes / 2);
            }
            add("later move of " + routes / 2, measureMoves(groups, routes / 2));
            closeAll();
        }
    }

    private static Map<String, Samples> measureMoves(List<RouteGroup> groups, int count) throws InterruptedException {
        Map<String, Samples> gaps = new LinkedHashMap<>();
        for (RouteGroup group : groups) {
            group.measureMoves(count, gaps.computeIfAbsent(group.name(), first -> new Samples()));
        }
        return gaps;
    }

    private static void startLeaders(List<RouteGroup> groups, int routes) throws IOException, InterruptedException {
        RouteGroup.addMembers(groups);
        for (RouteGroup group : groups) {
            group.awaitRoutes(routes);
        }
    }

    /** The random pause keeps an event from hitting a lease at the same point of its renewal each time. */
    private static void addFollowers(List<RouteGroup> groups) throws IOException, InterruptedException {
        RouteGroup.addMembers(groups);
        Thread.sleep(SETTLE_MILLIS + ThreadLocalRandom.current().nextInt(1_000));
    }

    private static void stopLeaders(List<RouteGroup> groups, Map<String, Samples> gaps) throws InterruptedException {
        Calm.await();
        groups.forEach(RouteGroup::stopLeader);
        measureTakeovers(groups, gaps);
    }

    private static void measureTakeovers(List<RouteGroup> groups, Map<String, Samples> gaps)
            throws InterruptedException {
        for (RouteGroup group : groups) {
            group.measureTakeover(gaps.computeIfAbsent(group.name(), first -> new Samples()));
        }
    }

    private List<RouteGroup> ours(Service service, int routes, int nodes) {
        List<RouteGroup> groups = new ArrayList<>();
        for (String name : ClientProcess.enginesAnd()) {
            String addresses = open(RedisNodes.start(nodes)).addresses();
            groups.add(open(new RouteGroup(name, service, routes, addresses)));
        }
        return groups;
    }

    private List<RouteGroup> oursWithOtherSettings() throws IOException, InterruptedException {
        List<RouteGroup> groups = new ArrayList<>();
        groups.add(
                group(Service.REDLOCK_FAILOVER_PRESET, open(RedisNodes.start(1)).addresses()));
        for (CrashSetup setup : List.of(CrashSetup.SENTINEL_3_S_TTL_9_S, CrashSetup.THREE_MASTERS_TTL_3_S)) {
            groups.add(open(setup.newGroup(open(setup.startServers()))));
        }
        return groups;
    }

    private List<RouteGroup> theirs() throws IOException, InterruptedException {
        List<RouteGroup> groups = new ArrayList<>();
        groups.add(group(
                Service.ZOOKEEPER_10_S_SESSION,
                open(new ZooKeeperNode(folder())).address()));
        groups.add(group(Service.FILE_LOCK_EVERY_SECOND, folder().toString()));
        groups.add(group(Service.FILE_LOCK, folder().toString()));
        if (System.getenv(KubernetesPods.URL) == null) {
            System.out.println(
                    "Skipping Camel's Kubernetes service: only '.ci/run soak kubernetes' has its API server");
        } else {
            groups.add(group(Service.KUBERNETES, "hand-over"));
            groups.add(group(Service.KUBERNETES_LEASE_3_S, "hand-over-tuned"));
        }
        return groups;
    }

    private RouteGroup group(Service service, String address) {
        return open(new RouteGroup(service.name(), service, 1, address));
    }

    private static Path folder() throws IOException {
        return Files.createTempDirectory(Files.createDirectories(Path.of("target", "hand-over")), "");
    }

    private <T extends AutoCloseable> T open(T resource) {
        opened.add(resource);
        return resource;
    }

    private void closeAll() throws Exception {
        while (!opened.isEmpty()) {
            opened.removeLast().close();
        }
    }

    /** The ratios compare with the first service, which is ours. */
    private void add(String event, Map<String, Samples> gaps) {
        gaps.forEach((service, samples) -> report.add(new Row()
                .with("event", event)
                .with("service", service)
                .with("samples", samples.size())
                .with("medianMs", samples.medianMicros() / 1e3)
                .with("maxMs", samples.maxMicros() / 1e3)
                .with(
                        "timesOurs",
                        samples.medianMicros() / gaps.values().iterator().next().medianMicros())));
    }
}
