// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit;

import io.camelredlock.testkit.LeaderChangeDrill.Event;
import io.camelredlock.testkit.LeaderChangeDrill.Fault;
import io.camelredlock.testkit.LeaderChangeDrill.Member;
import io.camelredlock.testkit.LeaderChangeDrill.Report;
import io.camelredlock.testkit.LeaderChangeDrill.Sender;
import io.camelredlock.testkit.LeaderChangeDrill.Starter;
import io.camelredlock.testkit.internal.drill.DrillMember;
import io.camelredlock.testkit.internal.drill.ItemFlow;
import io.camelredlock.testkit.internal.drill.ItemFlow.Faults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import java.util.function.ToIntBiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.Jedis;

/**
 * One run of a {@link LeaderChangeDrill}. Items flow on a thread of their own from the first event to the last, so that each change
 * meets running work. The caller's thread moves the leadership as an operator's {@code disable} does, and judges each event before it
 * plays the next. Otherwise a later change could revive a dead consumer, and hide the fault.
 */
final class DrillRun implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderChangeDrill.class);
    private static final Duration LONGEST_MEETING = Duration.ofSeconds(20); // two default ttls
    private static final int BACKLOG = 30; // more than an MQTT broker's usual window

    private final RedisNodes redis;
    private final Starter starter;
    private final Duration patience;
    private final ToIntBiFunction<Fault, Event> tolerated;
    private final ItemFlow items;
    private final List<DrillMember> running = new ArrayList<>();
    private final Map<Map.Entry<Fault, Event>, Integer> counts = new HashMap<>();
    private final List<String> lines = new ArrayList<>();
    private boolean failed;

    DrillRun(
            RedisNodes redis,
            Starter starter,
            Sender sender,
            Callable<? extends Collection<Integer>> reader,
            Duration patience,
            ToIntBiFunction<Fault, Event> tolerated) {
        this.redis = redis;
        this.starter = starter;
        this.patience = patience;
        this.tolerated = tolerated;
        this.items = new ItemFlow(sender::send, reader, patience);
    }

    Report play(Duration interval) throws Exception {
        try {
            playEvents(interval);
        } catch (AssertionError cause) {
            lines.add(0, cause.getMessage());
            throw new AssertionError("The drill could not go on. " + String.join("\n", lines), cause);
        }
        lines.add(items.summary());
        Report report = new Report(counts, lines);
        if (failed) {
            throw new AssertionError("The route failed the drill.\n" + report);
        }
        return report;
    }

    private void playEvents(Duration interval) throws Exception {
        DrillMember first = startFirst();
        DrillMember second = startBeside(first);
        items.begin(interval);
        record(Event.NO_CHANGE, items.judge());

        move(first, second);
        record(Event.NEW_LEADER, items.judge());

        move(second, first);
        record(Event.SECOND_TERM, items.judge());

        leaveWithoutLeader(first, second);
        move(first, second);
        record(Event.NO_LEADER, items.judge());

        DrillMember third = replace(second, first);
        Faults ofFirstStop = items.judge();
        replace(first, third);
        record(Event.DEPLOYMENT, ofFirstStop.plus(items.judge()));
    }

    private DrillMember startFirst() throws Exception {
        DrillMember member = start();
        items.await(LONGEST_MEETING, () -> isRedisInUse() || member.leadsAny());
        require(
                isRedisInUse(),
                "The first member does not use the drill's Redis. Give each member the starter's argument as its option nodes.");
        awaitLead(member);
        return member;
    }

    private DrillMember startBeside(DrillMember other) throws Exception {
        DrillMember member = start();
        require(!member.sharesContextWith(other), "The starter returned a context twice. Start a new one each time.");
        items.await(LONGEST_MEETING, () -> member.knows(other) || member.leadsBeside(other));
        require(
                member.knows(other),
                "The members do not see each other, so they use different Redis servers, databases or key prefixes."
                        + " Give each member the starter's argument as its option nodes, and the same other options.");
        return member;
    }

    private DrillMember start() throws Exception {
        Member started = starter.start(redis.addresses());
        DrillMember member = new DrillMember(started.camel(), started.application());
        running.add(member);
        require(
                items.await(patience, member::hasNamespace), // a route controller may start the routes later
                "The member has no clustered route. Start its context with a RedlockClusterService,"
                        + " and with a route behind master: or under a ClusteredRoutePolicy.");
        return member;
    }

    private boolean isRedisInUse() {
        try (Jedis own = redis.get(0).jedis()) {
            return own.clientList().lines().count() > 1;
        }
    }

    private void move(DrillMember from, DrillMember to) throws Exception {
        to.setDisabled(false);
        from.setDisabled(true);
        awaitLead(to);
        from.setDisabled(false);
    }

    /** The follower must say when the leadership has ended: the leader itself denies it as soon as it begins to drain. */
    private void leaveWithoutLeader(DrillMember leader, DrillMember follower) throws Exception {
        follower.setDisabled(true);
        awaitChange("The follower does not know the leader", () -> follower.followsEverywhere(leader));
        leader.setDisabled(true);
        awaitChange("The leader has not stepped down", follower::knowsNoLeader);
        require(
                !items.passWithinNext(BACKLOG),
                "Items arrived although they were sent while no member led. So the route that carries them is not clustered,"
                        + " or its consumer does not stop.");
    }

    private DrillMember replace(DrillMember leader, DrillMember next) throws Exception {
        running.remove(leader);
        leader.close();
        awaitLead(next);
        return startBeside(next);
    }

    private void awaitLead(DrillMember member) throws Exception {
        awaitChange("A member has not become the leader of all its namespaces", member::leadsAll);
    }

    private void awaitChange(String failure, Callable<Boolean> done) throws Exception {
        require(
                items.await(DrillMember.LONGEST_STOP, done),
                failure + " after " + DrillMember.LONGEST_STOP.toSeconds() + " s. The members' log says why.");
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError(otherwise);
        }
    }

    private void record(Event event, Faults found) {
        String start = event.inWords() + ": ";
        StringJoiner line = new StringJoiner("; ", start, "").setEmptyValue(start + "ok");
        record(event, Fault.STANDSTILL, found.standstills(), "for " + patience.toMillis() + " ms", line);
        record(event, Fault.MISSING, found.missing().cardinality(), ItemFlow.describe(found.missing()), line);
        record(event, Fault.REPEATED, found.repeated().cardinality(), ItemFlow.describe(found.repeated()), line);
        lines.add(line.toString());
        LOG.info("Drill, {}", line);
    }

    private void record(Event event, Fault fault, int count, String detail, StringJoiner line) {
        if (count > 0) {
            int maximum = tolerated.applyAsInt(fault, event);
            String verdict =
                    count <= maximum ? ", tolerated" : maximum > 0 ? ", but at most " + maximum + " tolerated" : "";
            counts.put(Map.entry(fault, event), count);
            line.add(fault + " " + detail + verdict);
            failed |= count > maximum;
        }
    }

    /** Stops the newest member first, because the other one leads. A member that fails to stop keeps no other running. */
    @Override
    public void close() {
        items.close();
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
