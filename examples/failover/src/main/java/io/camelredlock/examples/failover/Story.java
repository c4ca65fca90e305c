// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.failover;

import io.camelredlock.examples.failover.Recording.Event;
import io.camelredlock.examples.failover.Recording.Gap;
import io.camelredlock.examples.failover.Recording.Kind;
import io.camelredlock.examples.failover.Recording.Term;
import io.camelredlock.examples.failover.Recording.Trigger;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.awaitility.core.ConditionFactory;

/** The faults of a run in their order, and what must follow from each. */
final class Story {

    private static final Duration TTL = ShortLeases.TTL;
    private static final Duration MOMENT = Duration.ofSeconds(1);

    private final RedisNodes redis;
    private final List<RedisNode> servers;
    private final MemberProcesses members;
    private final Recording recording;
    private Term leader;

    /** Starts the members and waits for the first leader. */
    Story(RedisNodes redis, List<RedisNode> servers, MemberProcesses members, Recording recording) {
        this.redis = redis;
        this.servers = servers;
        this.members = members;
        this.recording = recording;
        servers.forEach(this::recordRole);
        members.start(MemberProcesses.NAMES);
        leader = members.awaitLeader(recording.start);
        watch(MOMENT);
    }

    /** The leader survives the loss of any minority of the nodes. */
    void onIndependentNodes() {
        killLeader();
        freezeLeader();
        takeOut("SIGKILL", servers.subList(0, 2), Kind.DOWN, RedisNode::kill, RedisNode::restartEmpty);
        takeOut("SIGSTOP", servers.subList(2, 3), Kind.FROZEN, RedisNode::freeze, RedisNode::thaw);
        watch(TTL.plusSeconds(2)); // until the other members trust these nodes again
        stopLeader();
    }

    /** The leader keeps its term if the promotion comes before its lease runs out. Otherwise a new term follows. */
    void behindSentinel() {
        for (Kind fault : List.of(Kind.ISOLATED, Kind.DOWN)) {
            RedisNode old = redis.replication().master(0);
            long promoted = failOver(old, fault);
            if (keepsTermBeyond(promoted + TTL.toNanos())) {
                recording.say(leader.member() + " has kept its term");
            } else {
                awaitNextLeader(Trigger.PROMOTION, promoted, TTL.plusSeconds(1));
            }
            heal(old);
        }
    }

    /** The lease lives on three shards, so the leader keeps it while one of them fails over. */
    void inCluster() {
        for (int shard = 0; shard < 2; shard++) {
            failOver(redis.get(shard), shard == 0 ? Kind.ISOLATED : Kind.DOWN);
            watch(TTL.plusSeconds(2)); // until the promoted master counts for the lease
            heal(redis.get(shard));
        }
    }

    /**
     * A leader that lives but cannot poll hands all its routes over. After two such moves, the only sound member leads.
     */
    void withFailingLeaders() {
        Set<String> failing = new HashSet<>();
        for (int move = 0; move < 2; move++) {
            String name = leader.member();
            failing.add(name);
            long broken = fault("take the inbox from", List.of(name), Kind.FAILING);
            recording.check(members.inboxOf(name).delete(), "could not delete " + members.inboxOf(name));
            awaitNextLeader(Trigger.FAILURE, broken, ShortLeases.FAILING_LIMIT.plusSeconds(5));
            recording.check(!failing.contains(leader.member()), leader.member() + " led again without its inbox");
        }
        watch(ShortLeases.FAILING_LIMIT.plusSeconds(2));
    }

    /** A follower pauses the routes. The pause outlasts all members, and ends through one of their successors. */
    void withPause() {
        String follower = leader.member().equals("A") ? "B" : "A";
        long ordered = recording.mark("order", "pause through " + follower);
        members.get(follower).send(Probe.PAUSE);
        long paused = members.awaitReport(follower, ordered, Kind.PAUSED).nanos();
        recording.say("the status says paused; all members restart");
        MemberProcesses.NAMES.forEach(this::terminate);
        members.start(MemberProcesses.NAMES);
        MemberProcesses.await("the new members could have led").pollDelay(TTL).until(() -> true);
        recording.check(
                recording.ticks().stream().allMatch(tick -> tick.nanos() < paused),
                "the route worked during the pause");
        long resumed = recording.mark("order", "resume through C");
        members.get("C").send(Probe.RESUME);
        awaitNextLeader(Trigger.RESUME, resumed, Duration.ofMillis(500));
        watch(MOMENT.multipliedBy(2));
    }

    private void terminate(String name) {
        JvmProcess process = members.get(name);
        process.terminate();
        recording.check(process.awaitExit(Duration.ofSeconds(15)).isPresent(), name + " did not exit");
        recording.state(name, Kind.DOWN);
    }

    private void killLeader() {
        String name = leader.member();
        long killed = fault("SIGKILL to", List.of(name), Kind.DOWN);
        members.get(name).kill();
        awaitNextLeader(Trigger.KILL, killed, TTL.plusMillis(500));
        members.start(List.of(name));
        watch(MOMENT);
    }

    /**
     * Freezes the leader between its leadership check and its append, where only the fencing token can stop the append.
     */
    void freezeLeader() {
        Term old = leader;
        JvmProcess process = members.get(old.member());
        process.send(Probe.STALL);
        members.awaitReport(old.member(), old.from(), Kind.STALLED);
        long frozen = fault("SIGSTOP to", List.of(old.member()), Kind.FROZEN);
        process.freeze();
        awaitNextLeader(Trigger.FREEZE, frozen, TTL.plusMillis(500));

        process.send(Probe.ASK); // sent before the thaw, so that the member answers before it can reach Redis
        recording.say("SIGCONT to " + old.member());
        recording.state(old.member(), Kind.RUNNING);
        process.thaw();
        Event answer = members.awaitReport(old.member(), frozen, Kind.LEADS, Kind.FOLLOWS);
        recording.check(answer.kind() == Kind.FOLLOWS, old.member() + " still claimed to lead after the thaw");
        watch(MOMENT.multipliedBy(2));
        int stale = Overlaps.stale(recording.ticks()).size();
        recording.say("the ledger refused " + recording.countTicks(false) + " of " + stale + " stale ticks");
        recording.check(stale == 1, old.member() + " attempted " + stale + " ticks after the thaw instead of one");
    }

    private void stopLeader() {
        Term old = leader;
        recording.mark("order", "SIGTERM to " + old.member());
        terminate(old.member());
        awaitNextLeader(Trigger.STOP, recording.lastTick(old.token()), Duration.ofMillis(250));
    }

    /** Takes nodes out until their copies of the lease are gone, then waits until the leader has restored those. */
    private void takeOut(
            String signal, List<RedisNode> nodes, Kind state, Consumer<RedisNode> fault, Consumer<RedisNode> repair) {
        fault(signal + " to", nodes.stream().map(this::name).toList(), state);
        nodes.forEach(fault);
        watch(TTL.plusMillis(200));
        nodes.forEach(repair.andThen(node -> recording.state(name(node), Kind.EMPTY)));
        for (RedisNode node : nodes) {
            MemberProcesses.await(name(node) + " has the lease again")
                    .until(() -> node.get("redlock-leader:orders").isPresent());
            recording.say(name(node) + " is back and has the lease again");
            recordRole(node);
        }
        watch(MOMENT.multipliedBy(2));
    }

    /** Kills a master, or cuts it off from everybody but the members. Returns the time of its replica's promotion. */
    private long failOver(RedisNode master, Kind fault) {
        fault(fault == Kind.DOWN ? "SIGKILL to" : "isolate", List.of(name(master)), fault);
        if (fault == Kind.DOWN) {
            master.kill();
        } else {
            redis.replication().isolate(master);
        }
        RedisNode promoted = redis.replication().awaitPromotion(master);
        recordRole(promoted);
        return recording.mark("promotion", name(promoted) + " promoted");
    }

    private boolean keepsTermBeyond(long nanos) {
        MemberProcesses.await(leader.member() + " ticks on or loses its term")
                .until(() -> recording.lastTick(leader.token()) > nanos || hasLostTerm());
        return !hasLostTerm();
    }

    private boolean hasLostTerm() {
        return recording.events(Kind.LOST).anyMatch(event -> event.token() == leader.token());
    }

    private void heal(RedisNode oldMaster) {
        redis.replication().heal();
        recording.say(name(oldMaster) + " is back as a replica");
        recordRole(oldMaster);
        watch(MOMENT);
    }

    private void awaitNextLeader(Trigger trigger, long since, Duration expected) {
        leader = members.awaitLeader(leader.from() + 1);
        recording.add(new Gap(trigger, since, leader, expected));
        watch(MOMENT);
    }

    /** Lets the leader tick for this long. No fault is aimed at it meanwhile, so it must keep its lease. */
    private void watch(Duration time) {
        ConditionFactory ticking = MemberProcesses.await(leader.member() + " ticks")
                .pollInterval(Duration.ofMillis(100))
                .failFast(
                        leader.member() + " lost the leadership although a quorum of the nodes was available",
                        this::hasLostTerm);
        ticking.until(() -> recording.lastTick(leader.token()) > leader.from());
        long end = System.nanoTime() + time.toNanos();
        ticking.until(() -> recording.lastTick(leader.token()) > end);
    }

    private long fault(String action, List<String> processes, Kind state) {
        recording.faults.addAndGet(processes.size());
        processes.forEach(process -> recording.state(process, state));
        return recording.mark("fault", action + " " + String.join(", ", processes));
    }

    private void recordRole(RedisNode server) {
        recording.state(name(server), server.info("role").equals("master") ? Kind.MASTER : Kind.REPLICA);
    }

    private String name(RedisNode server) {
        return "R" + (servers.indexOf(server) + 1);
    }
}
