// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.clients.ClientProcess;
import io.camelredlock.benchmarks.clients.Samples;
import io.camelredlock.benchmarks.routes.Platform;
import io.camelredlock.benchmarks.routes.RouteMember;
import io.camelredlock.benchmarks.routes.RouteMember.Service;
import io.camelredlock.testkit.internal.server.Signals;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** A leader and a follower of one cluster service, each a {@link RouteMember}. Not safe for use by several threads. */
final class RouteGroup implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final String name;
    private final Service service;
    private final int routes;
    private final String address;
    private final Platform platform;

    /** The leader, and then the follower if there is one. */
    private final List<ClientProcess> members = new ArrayList<>();

    /** The time of the leader's last message in each route, once it has gone. */
    private long[] lastNanos = {};

    /** A group with the name {@link ClientProcess#BASELINE} runs the earlier release. */
    RouteGroup(String name, Service service, int routes, String address) {
        this.name = name;
        this.service = service;
        this.routes = routes;
        this.address = address;
        this.platform = Platform.of(service, address);
    }

    String name() {
        return name;
    }

    /** Starts a new JVM in each group, all at once, and waits until their contexts have started. */
    static void addMembers(List<RouteGroup> groups) throws IOException {
        for (RouteGroup group : groups) {
            group.members.add(ClientProcess.jvm(group.name, RouteMember.class));
            group.newest().send("start " + group.service + " " + group.routes + " " + group.address);
        }
        for (RouteGroup group : groups) {
            group.newest().awaitReply();
            group.platform.started(group.newest().pid());
        }
    }

    private ClientProcess newest() {
        return members.getLast();
    }

    /** Waits until the newest member has run so many routes, and returns their numbers. */
    int[] awaitRoutes(int count) throws InterruptedException {
        long start = System.nanoTime();
        while (System.nanoTime() - start < PATIENCE.toNanos()) {
            int[] running = IntStream.range(0, routes)
                    .filter(route -> newest().ask("first " + route) != 0)
                    .toArray();
            if (running.length >= count) {
                return running;
            }
            Thread.sleep(200); // seldom, so as not to slow the hand-over down
        }
        throw new IllegalStateException("the routes of " + name + " did not start");
    }

    /**
     * Stops the leader's context. Its JVM lives on until the gap is known, as it would while it closes other things.
     */
    void stopLeader() {
        members.get(0).ask("stop");
        platform.ended(members.get(0).pid());
        noteLastMessages();
    }

    void killLeader() {
        noteLastMessages();
        members.get(0).close();
        platform.ended(members.get(0).pid());
    }

    private void noteLastMessages() {
        lastNanos = IntStream.range(0, routes)
                .mapToLong(route -> members.get(0).ask("last " + route))
                .toArray();
    }

    /** Adds the gap of each route after the leader has gone. The follower is then the only member. */
    void measureTakeover(Samples gaps) throws InterruptedException {
        for (int route : awaitRoutes(routes)) {
            long gap = newest().ask("first " + route) - lastNanos[route];
            if (gap < 0) {
                throw new IllegalStateException("the leader of " + name + " lost its term before the event");
            }
            gaps.add(gap);
        }
        members.remove(0).close();
    }

    /** Waits until a member leads and runs the first route, and returns the fencing token of its term. */
    long awaitTerm() throws InterruptedException {
        long start = System.nanoTime();
        while (System.nanoTime() - start < PATIENCE.toNanos()) {
            Thread.sleep(200);
            long term = members.get(0).ask("term 0");
            if (term != 0 && members.get(0).ask("last 0") > start) {
                return term;
            }
            members.add(members.remove(0));
        }
        throw new IllegalStateException("no member of " + name + " leads");
    }

    /** Adds the gap before the term that {@link #awaitTerm} has found. The same member may have led before it. */
    void measureLatestGap(Samples gaps) {
        ClientProcess leader = members.get(0);
        gaps.add(leader.ask("afterGap") - Math.max(leader.ask("beforeGap"), newest().ask("last 0")));
    }

    void freezeLeaderForHalfATtl() throws InterruptedException {
        ClientProcess leader = members.get(0);
        long millis = leader.ask("ttl") / 2;
        Signals.stop(leader.pid());
        Thread.sleep(millis);
        Signals.resume(leader.pid());
    }

    /** Lets the leader resign and adds the gap. The two members swap their roles. */
    void measureResignation(Samples gaps) throws InterruptedException {
        newest().ask("forget");
        members.get(0).ask("resign 0");
        measureMoves(1, gaps);
        members.add(members.remove(0));
    }

    /** Pauses and resumes the route through the follower, and adds the times until it is paused and until it works. */
    void measurePause(Samples untilPaused, Samples untilWorking) throws InterruptedException {
        long ordered = System.nanoTime();
        untilPaused.add(newest().ask("pause 0") - ordered);
        Thread.sleep(ThreadLocalRandom.current().nextInt(500, 750)); // meets the members' timers at any point
        members.forEach(member -> member.ask("forget"));
        long resumed = System.nanoTime();
        newest().ask("resume 0");
        while (members.get(0).ask("first 0") == 0) {
            if (System.nanoTime() - resumed > PATIENCE.toNanos()) {
                throw new IllegalStateException("the route of " + name + " did not resume");
            }
            Thread.sleep(200);
            members.add(members.remove(0)); // either member may win
        }
        untilWorking.add(members.get(0).ask("first 0") - resumed);
    }

    /** Lets the follower resign from what has moved to it. A ttl later it gets as many routes again. */
    void giveBack(int count) throws InterruptedException {
        for (int route : awaitRoutes(count)) {
            newest().ask("resign " + route);
        }
        Thread.sleep(300); // until its last messages are through
        newest().ask("forget");
    }

    /** Waits until so many routes have moved to the follower, and adds the gap of each. */
    void measureMoves(int count, Samples gaps) throws InterruptedException {
        for (int route : awaitRoutes(count)) {
            gaps.add(newest().ask("first " + route) - members.get(0).ask("last " + route));
        }
    }

    @Override
    public void close() {
        members.forEach(ClientProcess::close);
        platform.close();
    }
}
