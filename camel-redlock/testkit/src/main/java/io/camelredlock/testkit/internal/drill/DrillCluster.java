// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.drill;

import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.NodeLinks;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;

/**
 * Starts, connects and stops the members of a drill. It refuses members that do not form one cluster on the drill's
 * Redis.
 */
public final class DrillCluster implements AutoCloseable {

    private static final Duration LONGEST_MEETING = Duration.ofSeconds(20); // two default ttls
    private static final Duration LONGEST_LAUNCH = Duration.ofMinutes(3);
    private static final String CURE =
            " Give each member LeaderChangeDrill.properties(nodes), so that they override its own properties.";

    /** The user's starter. */
    public interface Application {
        DrillMember start(String nodes) throws Exception;
    }

    private final RedisNodes redis;
    private final Application application;
    private final ItemFlow items;
    private final boolean ownLinks;
    private final List<DrillMember> running = new ArrayList<>();
    private final Map<DrillMember, NodeLinks> links = new HashMap<>();
    private final Set<String> idsInThisJvm = new HashSet<>();

    /** With {@code ownLinks}, each member reaches Redis through a proxy of its own, and so under another address. */
    public DrillCluster(RedisNodes redis, Application application, ItemFlow items, boolean ownLinks) {
        this.redis = redis;
        this.application = application;
        this.items = items;
        this.ownLinks = ownLinks;
    }

    public DrillMember startFirst() throws Exception {
        long scripts = scriptCalls();
        long logins = redis.get(0).calls("auth");
        DrillMember member = start();
        items.await(LONGEST_MEETING, () -> scriptCalls() > scripts || member.leadsAny());
        require(
                scriptCalls() > scripts,
                redis.get(0).calls("auth") > logins
                        ? "The drill's Redis has no password, so it refused the first member's login." + CURE
                        : "The first member does not use the drill's Redis." + CURE);
        return member;
    }

    private long scriptCalls() {
        return redis.get(0).calls("evalsha") + redis.get(0).calls("eval");
    }

    public DrillMember startBeside(DrillMember other) throws Exception {
        DrillMember member = start();
        require(!member.sharesContextWith(other), "The starter returned a context twice. Start a new one each time.");
        items.await(LONGEST_MEETING, () -> member.knows(other) || member.leadsBeside(other));
        require(
                member.knows(other),
                "The members do not see each other, so they use different Redis servers, databases or key prefixes"
                        + (ownLinks ? ", or lack the common clusterId that lostLeases() needs." : ".") + CURE);
        return member;
    }

    private DrillMember start() throws Exception {
        NodeLinks own = ownLinks ? redis.links() : null;
        DrillMember member = application.start(own == null ? redis.addresses() : own.addresses());
        running.add(member);
        if (own != null) {
            links.put(member, own);
        }
        require(
                items.awaitPatiently(member::hasNamespace), // a route controller may start the routes later
                "The member has no clustered route. Start its context with a RedlockClusterService,"
                        + " and with a route behind master: or under a ClusteredRoutePolicy."
                        + " The drill cannot test a lock or a job, and those need no master:."
                        + " For a method with @OncePerTick or @WithLock, use BeanDrill.");
        idsInThisJvm.addAll(member.ids());
        return member;
    }

    /** Waits until the members of this JVM see the launched one. */
    public void awaitJoin(JvmProcess launched) throws Exception {
        awaitLaunched(launched, "has not joined the other members", () -> oldest().knowsAnyBut(idsInThisJvm));
    }

    /** The launched member needs no remote control: it leads when those of this JVM do not compete. */
    public void giveWayTo(JvmProcess launched) throws Exception {
        newest().setDisabled(true);
        oldest().setDisabled(true);
        awaitLaunched(launched, "does not lead all namespaces", () -> newest().followsOthersThan(idsInThisJvm));
    }

    private void awaitLaunched(JvmProcess launched, String failure, Callable<Boolean> done) throws Exception {
        require(
                items.await(LONGEST_LAUNCH, () -> !launched.isAlive() || done.call()),
                "The launched JVM " + failure + " after " + LONGEST_LAUNCH.toSeconds()
                        + " s. It must run the same application." + CURE);
        requireAlive(launched);
    }

    public static void requireAlive(JvmProcess launched) {
        launched.awaitExit(Duration.ZERO).ifPresent(status -> {
            throw new AssertionError("The launched JVM of " + launched + " has ended with the status " + status
                    + ", but must run until the drill kills it. To see its log, add onLine(System.out::println).");
        });
    }

    public DrillMember oldest() {
        return running.getFirst();
    }

    public DrillMember newest() {
        return running.getLast();
    }

    public void cutOff(DrillMember member) {
        Objects.requireNonNull(links.get(member)).cut();
    }

    public void reconnectAll() {
        links.values().forEach(NodeLinks::heal);
    }

    public void stop(DrillMember member) {
        running.remove(member);
        member.close();
    }

    public static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError(otherwise);
        }
    }

    /**
     * Stops the newest member first, because the other one leads. A member that fails to stop keeps no other running.
     */
    @Override
    public void close() {
        reconnectAll();
        stopFrom(0);
    }

    private void stopFrom(int index) {
        if (index < running.size()) {
            try (DrillMember member = running.get(index)) {
                stopFrom(index + 1);
            }
        }
    }
}
