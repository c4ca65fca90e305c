// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.specification;

import static io.camelredlock.core.specification.ReclaimState.ABSENT;
import static io.camelredlock.core.specification.ReclaimState.ADMITTED;
import static io.camelredlock.core.specification.ReclaimState.CLEARED;
import static io.camelredlock.core.specification.ReclaimState.SIGNED;
import static io.camelredlock.core.specification.ReclaimState.WAITING;
import static io.camelredlock.core.specification.ReclaimState.bit;

import io.camelredlock.core.specification.ReclaimState.Lease;
import io.camelredlock.core.specification.ReclaimState.Line;
import io.camelredlock.core.specification.ReclaimState.Member;
import io.camelredlock.core.specification.ReclaimState.Server;
import io.camelredlock.core.specification.ReclaimState.Stay;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Two members and one lock under the roll call, on one node behind an address without {@code addressLag} (S-P, S-J2 to
 * S-J9). No lease may be valid after a later one has begun.
 *
 * <p>A lease lasts one tick, and a line two or three. Members pause at any time and skip servers. New data is empty, or
 * has the counter of any running lease, with or without its key. A replaced master stays writable, and members may find
 * it for one more tick. The model knows no lost replies, evictions or clocks, and {@link DoubtModel} has the round of
 * MINT.
 */
final class ReclaimModel extends ExhaustiveModel {

    /** What gives the node new data. */
    enum Event {
        RESTART,
        PROMOTION
    }

    /** What else may happen. */
    enum Extra {
        /** One member is not admitted at the start. */
        NEWCOMER,
        /** Members die or stop in order, and start anew. */
        NEW_PROCESSES,
        /** The members see that a process has ended (S-J9). */
        ONE_MACHINE,
        /** Lines last three ticks. */
        LONG_LINES,
        /** A RECLAIM may arrive at any later time. */
        LATE_COMMANDS,
        /** No master shows its replica. */
        HIDDEN_REPLICAS,
        /** A stated limit: a replaced master still shows its replica. */
        UNNOTICED_PROMOTION,
        /** A stated limit: a restarted master is replaced before an earlier member is admitted there. */
        EARLY_PROMOTION
    }

    /** Deliberate bugs. */
    enum Mutant {
        SIGNED_BEFORE_THE_RECLAIM,
        RECLAIM_MOVES_THE_DEADLINE,
        RECLAIM_IGNORES_A_HIGHER_COUNTER,
        MOVABLE_FOR_EVER,
        CALL_IN_DOUBT_FORFEITS_NOTHING,
        OVERTAKER_SIGNS,
        SILENT_LINE_RUNS_OUT_A_TICK_EARLY,
        SIGNED_ON_A_HIDDEN_REPLICA,
        NO_SERVER_IS_SUSPECT
    }

    private static final int MEMBERS = 2;
    private static final int TTL = 1;
    private static final int LAG = 1;

    /** Above the rank of every fencing token. */
    private static final int NEW_FENCE = 2 * MEMBERS + 1;

    private final List<Event> events;
    private final Set<Extra> extras = EnumSet.noneOf(Extra.class);
    private final Set<Mutant> mutants = EnumSet.noneOf(Mutant.class);
    private final int hold;
    private final int afterPromotion;
    private final int namesEach;
    private int moves;

    ReclaimModel(List<Event> events, Extra... extras) {
        this.events = events;
        this.extras.addAll(Set.of(extras));
        this.hold = this.extras.contains(Extra.LONG_LINES) ? 3 : 2;
        this.afterPromotion = hold + 2 * LAG;
        this.namesEach = events.size() + 1;
    }

    ReclaimModel with(Mutant mutant) {
        mutants.add(mutant);
        return this;
    }

    /** Counts the steps in which a lease in doubt went on on new data. */
    int moves() {
        return moves;
    }

    private ReclaimState blank() {
        return new ReclaimState(events.size() + 1, MEMBERS, MEMBERS * namesEach);
    }

    @Override
    byte[] start() {
        ReclaimState start = blank();
        Server first = start.servers[1];
        first.isUp = true;
        first.age = hold;
        first.showsReplica = !extras.contains(Extra.HIDDEN_REPLICAS);
        int admitted = extras.contains(Extra.NEWCOMER) ? 1 : MEMBERS;
        for (int member = 1; member <= admitted; member++) {
            arrive(start, member, 1);
            start.members[member].stay.state = CLEARED;
            call(start, member);
        }
        call(start, 1);
        return start.row();
    }

    @Override
    void expand(byte[] row) {
        ReclaimState now = blank().read(row);
        Consumer<Consumer<ReclaimState>> steps = event -> {
            ReclaimState next = blank().read(row);
            event.accept(next);
            next.normalize();
            if (next.isWrong()) {
                violation();
            }
            visit(next.row());
        };
        steps.accept(this::tick);
        replaceData(now, steps);
        for (int member = 1; member <= MEMBERS; member++) {
            calls(now, member, steps);
            leases(now, member, steps);
            if (extras.contains(Extra.NEW_PROCESSES)) {
                ends(now, member, steps);
            }
        }
    }

    private void tick(ReclaimState state) {
        for (Server server : state.servers) {
            server.age = Math.min(server.age + 1, server.wasPromoted ? afterPromotion : hold);
            server.replaced += server.replaced > 0 ? 1 : 0;
            server.isUp &= server.replaced <= LAG + 1;
            server.keyLeft = less(server.keyLeft);
            server.owner = server.keyLeft == 0 ? 0 : server.owner;
        }
        boolean maySuspect = events.contains(Event.PROMOTION);
        for (Line line : state.lines) {
            line.silence = Math.min(line.silence + 1, line.kind == ADMITTED && maySuspect ? afterPromotion : hold);
        }
        for (Member member : state.members) {
            Stay stay = member.stay;
            Lease lease = member.lease;
            member.overtakerLeft = less(member.overtakerLeft);
            lease.validLeft = less(lease.validLeft);
            lease.movableLeft = mutants.contains(Mutant.MOVABLE_FOR_EVER) ? lease.movableLeft : less(lease.movableLeft);
            stay.previousLineLeft = less(stay.previousLineLeft);
            stay.waited = stay.waited == 0 ? 0 : Math.min(stay.waited, maySuspect ? afterPromotion : hold) + 1;
            stay.lineLeft = less(stay.lineLeft);
            member.stay = stay.lineLeft == 0 ? new Stay() : stay;
        }
    }

    private static int less(int ticks) {
        return Math.max(0, ticks - 1);
    }

    private void replaceData(ReclaimState now, Consumer<Consumer<ReclaimState>> steps) {
        if (now.events == events.size() || isTooEarlyForPromotion(now)) {
            return;
        }
        steps.accept(next -> newServer(next));
        for (int member = 1; member <= MEMBERS; member++) {
            int fence = now.members[member].lease.fence;
            int owner = member;
            if (fence != 0) {
                steps.accept(next -> grant(newServer(next), 0, fence));
                steps.accept(next -> grant(newServer(next), owner, fence));
            }
        }
    }

    private boolean isTooEarlyForPromotion(ReclaimState now) {
        return events.get(now.events) == Event.PROMOTION
                && now.events > 0
                && events.get(now.events - 1) == Event.RESTART
                && !extras.contains(Extra.EARLY_PROMOTION)
                && !recordsReplica(now, now.events + 1);
    }

    private Server newServer(ReclaimState state) {
        Server old = state.servers[state.events + 1];
        Server server = state.servers[state.events + 2];
        server.isUp = true;
        server.wasPromoted = events.get(state.events++) == Event.PROMOTION;
        old.isUp = server.wasPromoted;
        old.replaced = 1;
        old.showsReplica &= extras.contains(Extra.UNNOTICED_PROMOTION);
        return server;
    }

    private static void grant(Server server, int owner, int fence) {
        server.owner = owner;
        server.keyLeft = owner == 0 ? 0 : TTL;
        server.counter = Math.max(server.counter, fence);
        server.isUnreleased = true;
    }

    private void calls(ReclaimState now, int member, Consumer<Consumer<ReclaimState>> steps) {
        Stay stay = now.members[member].stay;
        for (int at = 1; at < now.servers.length; at++) {
            int server = at;
            if (now.servers[at].isUp && stay.server == at) {
                steps.accept(next -> call(next, member));
            } else if (now.servers[at].isUp && now.members[member].usedNames < namesEach) {
                steps.accept(next -> call(arrive(next, member, server), member));
            }
        }
        for (int name = 1; name < now.lines.length && stay.state == ADMITTED; name++) {
            int silent = name;
            if (isOn(now.lines[name], stay.server) && now.lines[name].silence >= hold) {
                steps.accept(next -> next.lines[silent] = new Line());
            }
        }
    }

    private static boolean isOn(Line line, int server) {
        return line.kind != ABSENT && line.server == server;
    }

    /** S-P3 and S-J6. A member that must not sign forgets its previous name. */
    private ReclaimState arrive(ReclaimState state, int number, int server) {
        Member member = state.members[number];
        Stay previous = member.stay;
        Stay stay = new Stay();
        stay.state = WAITING;
        stay.server = server;
        stay.name = (number - 1) * namesEach + ++member.usedNames;
        boolean isUnguarded =
                state.servers[server].wasPromoted && previous.state == ADMITTED && previous.knowsNoReplica;
        if (!isUnguarded || mutants.contains(Mutant.SIGNED_ON_A_HIDDEN_REPLICA)) {
            stay.previousName = previous.name;
            stay.previousLineLeft = previous.state == ADMITTED ? previous.lineLeft : 0;
            stay.known = previous.state == ADMITTED ? previous.known : 0;
        }
        member.stay = stay;
        member.lease.hasKeyHere = false;
        return state;
    }

    /** S-P1: the member rewrites its line, and reads the others. */
    private void call(ReclaimState state, int number) {
        Member member = state.members[number];
        Stay stay = member.stay;
        stay.state = stay.state == WAITING && maySign(member) ? SIGNED : stay.state;
        member.hasSeenReplica |= state.servers[stay.server].showsReplica;
        state.lines[stay.name] = line(state, member);
        stay.lineLeft = hold;
        if (member.lease.validLeft == 0
                && member.lease.home == stay.server
                && !mutants.contains(Mutant.CALL_IN_DOUBT_FORFEITS_NOTHING)) {
            member.lease.movableLeft = 0;
        }
        if (stay.state >= CLEARED) {
            stay.state = ADMITTED;
            stay.known = names(state, stay.server, false) & ~bit(stay.name);
            stay.knowsNoReplica = !recordsReplica(state, stay.server);
            return;
        }
        stay.waited = Math.max(1, stay.waited);
        if (isCalledIn(state, stay) || hasWaited(state, stay)) {
            Stay cleared = new Stay();
            cleared.state = CLEARED;
            cleared.server = stay.server;
            cleared.name = stay.name;
            cleared.lineLeft = hold;
            member.stay = cleared;
        }
    }

    /** S-P4, S-J4 and S-J5. */
    private boolean maySign(Member member) {
        Lease lease = member.lease;
        boolean hasMoved = lease.hasKeyHere || lease.movableLeft == 0;
        return member.stay.waited > 0
                && member.stay.previousName != 0
                && (hasMoved || mutants.contains(Mutant.SIGNED_BEFORE_THE_RECLAIM))
                && (member.overtakerLeft == 0 || mutants.contains(Mutant.OVERTAKER_SIGNS));
    }

    private static Line line(ReclaimState state, Member member) {
        Stay stay = member.stay;
        Line line = new Line();
        line.server = stay.server;
        line.kind = stay.state == CLEARED ? ADMITTED : stay.state;
        if (line.kind == SIGNED) {
            line.signedName = stay.previousName;
            line.names = stay.known;
        } else if (line.kind == ADMITTED) {
            line.names = stay.known & names(state, stay.server, true);
            line.recordsReplica = member.hasSeenReplica;
        }
        return line;
    }

    private static int names(ReclaimState state, int server, boolean onlyUnadmitted) {
        int names = 0;
        for (int name = 1; name < state.lines.length; name++) {
            Line line = state.lines[name];
            names |= isOn(line, server) && !(onlyUnadmitted && line.kind == ADMITTED) ? bit(name) : 0;
        }
        return names;
    }

    private static boolean recordsReplica(ReclaimState state, int server) {
        for (Line line : state.lines) {
            if (isOn(line, server) && line.recordsReplica) {
                return true;
            }
        }
        return false;
    }

    /** Whether an admitted member lists this one (S-P2), or all have signed (S-P5). */
    private static boolean isCalledIn(ReclaimState state, Stay stay) {
        int listed = 0;
        int due = 0;
        int signed = 0;
        for (Line line : state.lines) {
            if (isOn(line, stay.server)) {
                listed |= line.kind == ADMITTED ? line.names : 0;
                due |= line.kind == SIGNED ? line.names : 0;
                signed |= bit(line.signedName);
            }
        }
        return (listed & bit(stay.name)) != 0
                || (stay.state == SIGNED && stay.previousLineLeft > 0 && (due & ~signed) == 0);
    }

    /** S-P6, S-J8 and S-J9. */
    private boolean hasWaited(ReclaimState state, Stay stay) {
        Server server = state.servers[stay.server];
        boolean isSuspect = !server.showsReplica
                && recordsReplica(state, stay.server)
                && !mutants.contains(Mutant.NO_SERVER_IS_SUSPECT);
        for (Line line : state.lines) {
            if (isOn(line, stay.server)
                    && line.kind == ADMITTED
                    && Math.max(line.silence, stay.waited - 1) < neededSilence(line, isSuspect)) {
                return false;
            }
        }
        return server.age >= (server.wasPromoted ? afterPromotion : hold);
    }

    private int neededSilence(Line line, boolean isSuspect) {
        if (isSuspect && events.contains(Event.PROMOTION)) { // Otherwise the shorter wait only allows more.
            return afterPromotion;
        }
        if (line.hasEndedProcess) {
            return 0;
        }
        return mutants.contains(Mutant.SILENT_LINE_RUNS_OUT_A_TICK_EARLY) ? hold - 1 : hold;
    }

    private void leases(ReclaimState now, int member, Consumer<Consumer<ReclaimState>> steps) {
        Stay stay = now.members[member].stay;
        Lease lease = now.members[member].lease;
        Server server = now.servers[stay.server];
        if (lease.fence == 0) {
            if (server.isUp && stay.state == ADMITTED && server.owner == 0) {
                steps.accept(next -> acquire(next, member));
            }
            return;
        }
        steps.accept(next -> release(next, member));
        if (lease.lateReclaim != 0) {
            steps.accept(next -> {
                reclaim(next.servers[lease.lateReclaim], member, lease.fence);
                next.members[member].lease.lateReclaim = 0;
            });
        }
        if (!server.isUp || (lease.home != stay.server && lease.movableLeft == 0)) {
            return;
        }
        if (stay.state == WAITING && lease.home != stay.server && !lease.hasKeyHere) {
            steps.accept(next -> reclaim(next, member));
            if (extras.contains(Extra.LATE_COMMANDS)) {
                steps.accept(next -> next.members[member].lease.lateReclaim = stay.server);
            }
        } else if (server.owner == member || (server.counter == lease.fence && server.isUnreleased)) { // S-J2
            steps.accept(next -> resume(next, member));
        }
    }

    private void acquire(ReclaimState state, int number) {
        Member member = state.members[number];
        Server server = state.servers[member.stay.server];
        member.overtakerLeft = server.isUnreleased ? hold : member.overtakerLeft;
        for (Member other : state.members) {
            other.lease.isOvertaken = true;
        }
        member.lease = new Lease();
        member.lease.fence = NEW_FENCE;
        member.lease.hasKeyHere = true;
        grant(server, number, NEW_FENCE);
        extend(member);
    }

    private static void extend(Member member) {
        member.lease.validLeft = TTL;
        member.lease.movableLeft = Math.max(member.lease.movableLeft, member.stay.lineLeft);
        member.lease.home = member.stay.server;
    }

    private void resume(ReclaimState state, int number) {
        Member member = state.members[number];
        Lease lease = member.lease;
        grant(state.servers[member.stay.server], number, lease.fence);
        lease.hasKeyHere = true;
        if (member.stay.state == ADMITTED) {
            moves += lease.validLeft == 0 && lease.home != member.stay.server ? 1 : 0;
            extend(member);
        }
    }

    private void reclaim(ReclaimState state, int number) {
        Member member = state.members[number];
        member.lease.hasKeyHere = reclaim(state.servers[member.stay.server], number, member.lease.fence);
        if (member.lease.hasKeyHere && mutants.contains(Mutant.RECLAIM_MOVES_THE_DEADLINE)) {
            extend(member);
        }
    }

    private boolean reclaim(Server server, int member, int fence) {
        boolean mayTakeFreeKey = server.counter <= fence || mutants.contains(Mutant.RECLAIM_IGNORES_A_HIGHER_COUNTER);
        boolean isGranted = server.owner == member || (server.owner == 0 ? mayTakeFreeKey : server.counter < fence);
        if (isGranted) {
            grant(server, member, fence);
        }
        return isGranted;
    }

    private static void release(ReclaimState state, int member) {
        Server server = state.servers[state.members[member].stay.server];
        server.isUnreleased &= server.owner != member;
        state.endLease(member);
    }

    private void ends(ReclaimState now, int number, Consumer<Consumer<ReclaimState>> steps) {
        Member member = now.members[number];
        steps.accept(next -> die(next, number));
        if (member.stay.state != SIGNED && member.lease.fence == 0 && member.overtakerLeft == 0) {
            steps.accept(next -> {
                next.lines[member.stay.name] = new Line();
                die(next, number);
            });
        }
    }

    private void die(ReclaimState state, int number) {
        state.endLease(number);
        Member successor = new Member();
        successor.usedNames = state.members[number].usedNames;
        state.members[number] = successor;
        for (int name = (number - 1) * namesEach + 1; name <= number * namesEach; name++) {
            Line line = state.lines[name];
            line.hasEndedProcess = line.kind == ADMITTED && extras.contains(Extra.ONE_MACHINE);
        }
    }
}
