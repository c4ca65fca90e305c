// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.balance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Members that follow their {@link MovePlanner} on simulated elections. Each sees the group as it was a random number
 * of ticks ago, and a dead member keeps its entry and its leases for up to one ttl.
 */
final class SimulatedGroup {

    static final int TTL = 12;
    private static final int STALEST = TTL / 3;

    private final int namespaces;
    private final Random random;
    private final List<Member> members = new ArrayList<>();
    private final Map<Integer, Member> holders = new HashMap<>();
    private final List<List<PeerReport>> history = new ArrayList<>();
    private int now;
    private int moves;
    private int changes;

    /** One member. It holds its leases while they drain, and after its death until they expire. */
    static final class Member {
        final String id;
        final int weight;
        final BitSet leads = new BitSet();
        final BitSet declines = new BitSet();
        final BitSet draining = new BitSet();
        final MovePlanner planner = new MovePlanner(Duration.ofNanos(TTL));
        boolean acts = true;
        int goneAt = Integer.MAX_VALUE;

        Member(String id, int weight) {
            this.id = id;
            this.weight = weight;
        }

        PeerReport peer() {
            return new PeerReport(id, weight, (BitSet) leads.clone(), (BitSet) declines.clone());
        }
    }

    SimulatedGroup(int namespaces, Random random) {
        this.namespaces = namespaces;
        this.random = random;
    }

    Member join(int weight) {
        Member member = new Member(Long.toHexString(random.nextLong()), weight);
        members.add(member);
        return member;
    }

    void kill(Member member) {
        member.acts = false;
        member.goneAt = now + 1 + random.nextInt(TTL);
    }

    List<Member> acting() {
        return members.stream().filter(member -> member.acts).toList();
    }

    /** How often a member has given a namespace up. */
    int moves() {
        return moves;
    }

    int leaderless() {
        return namespaces
                - acting().stream()
                        .mapToInt(member -> member.leads.cardinality())
                        .sum();
    }

    /** Runs until nothing has changed for two ttls, and returns the ticks until the last change. */
    int settle() {
        int start = now;
        int lastChange = now;
        while (now - lastChange < 2 * TTL && now - start < 100 * TTL) {
            int before = changes;
            tick();
            lastChange = changes == before ? lastChange : now;
        }
        return lastChange - start;
    }

    void tick() {
        now++;
        if (members.removeIf(member -> member.goneAt <= now)) {
            changes++;
        }
        holders.values().removeIf(member -> member.goneAt <= now);
        history.add(members.stream().map(Member::peer).toList());
        List<Member> order = new ArrayList<>(acting());
        Collections.shuffle(order, random);
        order.forEach(this::act);
    }

    private void act(Member member) {
        if (random.nextBoolean()) {
            member.draining.stream().forEach(holders::remove);
            member.draining.clear();
        }
        MovePlanner.Step step = member.planner.next(situationOf(member), namespace -> MoveReadiness.IDLE, now);
        moves += step.giveUp().cardinality();
        changes += step.giveUp().cardinality();
        member.leads.andNot(step.giveUp());
        member.draining.or(step.giveUp());
        step.compete().stream()
                .filter(namespace -> !member.declines.get(namespace) && !holders.containsKey(namespace))
                .forEach(namespace -> {
                    holders.put(namespace, member);
                    member.leads.set(namespace);
                    changes++;
                });
    }

    /** A member observes only the elections that nobody in its view claims. */
    private GroupSnapshot situationOf(Member member) {
        List<PeerReport> others = history.get(Math.max(0, history.size() - 1 - random.nextInt(STALEST + 1))).stream()
                .filter(peer -> !peer.id().equals(member.id))
                .toList();
        BitSet known = (BitSet) member.leads.clone();
        known.or(member.draining);
        others.forEach(other -> known.or(other.leads()));
        Map<Integer, String> observed = new HashMap<>();
        IntStream.range(0, namespaces)
                .filter(namespace -> !known.get(namespace) && holders.containsKey(namespace))
                .forEach(namespace -> observed.put(namespace, holders.getOrDefault(namespace, member).id));
        return new GroupSnapshot(
                namespaces, member.peer(), others, observed, (BitSet) member.draining.clone(), new BitSet());
    }
}
