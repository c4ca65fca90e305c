// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.specification;

import java.util.Arrays;
import java.util.function.IntUnaryOperator;

/**
 * One state of a {@link ReclaimModel}. Times are ticks. Servers, members and names count from 1, so that 0 is none. A
 * set of names is a mask of bits.
 */
final class ReclaimState {

    /** How far a member has come on its server, and the kind of its line. */
    static final int ABSENT = 0;

    static final int WAITING = 1;
    static final int SIGNED = 2;
    static final int CLEARED = 3;
    static final int ADMITTED = 4;

    /** One data set of the node. */
    static final class Server {
        boolean isUp;
        boolean wasPromoted;
        boolean showsReplica;
        int age;

        /** 0 while it is the master, and from then on one more than the time since it was replaced. */
        int replaced;

        int owner;
        int keyLeft;
        int counter;
        boolean isUnreleased;
    }

    /** The line of one name. */
    static final class Line {
        int kind;
        int server;
        int silence;
        int signedName;
        int names;
        boolean recordsReplica;
        boolean hasEndedProcess;
    }

    /** A member's stay on its present server, and what it remembers of the previous one. */
    static final class Stay {
        int state;
        int server;
        int name;
        int lineLeft;

        /** 0 before its first call and once it is cleared, and otherwise one more than the time since that call. */
        int waited;

        int previousName;
        int previousLineLeft;

        /** The names of the last roll that it has read as admitted. */
        int known;

        /** Whether that roll recorded no replica (S-J6). */
        boolean knowsNoReplica;
    }

    /** A lease that is valid or in doubt; without a fencing token, none. */
    static final class Lease {
        int fence;
        int validLeft;

        /** For how long it may go on on other data than its home (S-J4). */
        int movableLeft;

        int home;
        boolean hasKeyHere;
        boolean isOvertaken;

        /** The server to which a RECLAIM is still under way. */
        int lateReclaim;
    }

    /** One process after another, with the same supply of names. */
    static final class Member {
        Stay stay = new Stay();
        Lease lease = new Lease();
        int usedNames;
        int overtakerLeft;
        boolean hasSeenReplica;
    }

    final Server[] servers;
    final Member[] members;
    final Line[] lines;
    int events;

    ReclaimState(int serverCount, int memberCount, int nameCount) {
        servers = new Server[serverCount + 1];
        members = new Member[memberCount + 1];
        lines = new Line[nameCount + 1];
        Arrays.setAll(servers, _ -> new Server());
        Arrays.setAll(members, _ -> new Member());
        Arrays.setAll(lines, _ -> new Line());
    }

    static int bit(int name) {
        return name == 0 ? 0 : 1 << (name - 1);
    }

    ReclaimState read(byte[] row) {
        int[] at = new int[1];
        exchange(_ -> row[at[0]++]);
        return this;
    }

    byte[] row() {
        byte[] row = new byte[128];
        int[] at = new int[1];
        exchange(value -> row[at[0]++] = (byte) value);
        return Arrays.copyOf(row, at[0]);
    }

    /** Passes each field that matters through the row, which either stores it or returns the stored value. */
    private void exchange(IntUnaryOperator row) {
        events = row.applyAsInt(events);
        for (int i = 1; i < servers.length; i++) {
            exchange(servers[i], row);
        }
        for (int i = 1; i < lines.length; i++) {
            exchange(lines[i], row);
        }
        for (int i = 1; i < members.length; i++) {
            Member member = members[i];
            member.usedNames = row.applyAsInt(member.usedNames);
            member.overtakerLeft = row.applyAsInt(member.overtakerLeft);
            member.hasSeenReplica = exchange(member.hasSeenReplica, row);
            exchange(member.stay, row);
            exchange(member.lease, row);
        }
    }

    private static boolean exchange(boolean value, IntUnaryOperator row) {
        return row.applyAsInt(value ? 1 : 0) == 1;
    }

    private static void exchange(Server server, IntUnaryOperator row) {
        server.isUp = exchange(server.isUp, row);
        if (server.isUp) {
            server.wasPromoted = exchange(server.wasPromoted, row);
            server.showsReplica = exchange(server.showsReplica, row);
            server.age = row.applyAsInt(server.age);
            server.replaced = row.applyAsInt(server.replaced);
            server.owner = row.applyAsInt(server.owner);
            server.keyLeft = row.applyAsInt(server.keyLeft);
            server.counter = row.applyAsInt(server.counter);
            server.isUnreleased = exchange(server.isUnreleased, row);
        }
    }

    private static void exchange(Line line, IntUnaryOperator row) {
        line.kind = row.applyAsInt(line.kind);
        if (line.kind != ABSENT) {
            line.server = row.applyAsInt(line.server);
            line.silence = row.applyAsInt(line.silence);
            line.signedName = row.applyAsInt(line.signedName);
            line.names = row.applyAsInt(line.names);
            line.recordsReplica = exchange(line.recordsReplica, row);
            line.hasEndedProcess = exchange(line.hasEndedProcess, row);
        }
    }

    private static void exchange(Stay stay, IntUnaryOperator row) {
        stay.state = row.applyAsInt(stay.state);
        if (stay.state != ABSENT) {
            stay.server = row.applyAsInt(stay.server);
            stay.name = row.applyAsInt(stay.name);
            stay.lineLeft = row.applyAsInt(stay.lineLeft);
            stay.waited = row.applyAsInt(stay.waited);
            stay.previousName = row.applyAsInt(stay.previousName);
            stay.previousLineLeft = row.applyAsInt(stay.previousLineLeft);
            stay.known = row.applyAsInt(stay.known);
            stay.knowsNoReplica = exchange(stay.knowsNoReplica, row);
        }
    }

    private static void exchange(Lease lease, IntUnaryOperator row) {
        lease.fence = row.applyAsInt(lease.fence);
        if (lease.fence != 0) {
            lease.validLeft = row.applyAsInt(lease.validLeft);
            lease.movableLeft = row.applyAsInt(lease.movableLeft);
            lease.home = row.applyAsInt(lease.home);
            lease.hasKeyHere = exchange(lease.hasKeyHere, row);
            lease.isOvertaken = exchange(lease.isOvertaken, row);
            lease.lateReclaim = row.applyAsInt(lease.lateReclaim);
        }
    }

    /** Forgets whatever no later event can depend on, so that the search meets fewer states. */
    void normalize() {
        for (Line line : lines) {
            line.kind = servers[line.server].isUp ? line.kind : ABSENT;
        }
        for (int i = 1; i < members.length; i++) {
            Member member = members[i];
            Lease lease = member.lease;
            if (!servers[member.stay.server].isUp) {
                member.stay.waited = 0;
                lease.hasKeyHere = false;
            }
            lease.home = servers[lease.home].isUp ? lease.home : 0;
            lease.lateReclaim = servers[lease.lateReclaim].isUp ? lease.lateReclaim : 0;
            if (lease.fence != 0 && lease.home == 0 && lease.validLeft == 0 && lease.movableLeft == 0) {
                endLease(i);
            }
        }
        int[] fences = new int[members.length];
        Arrays.setAll(fences, i -> members[i].lease.fence);
        for (Server server : servers) {
            server.counter = rank(server.counter, fences);
        }
        for (Member member : members) {
            member.lease.fence = rank(member.lease.fence, fences);
        }
    }

    /** Only the order matters: the fencing tokens of leases become 1, 3 and 5, and other numbers lie between them. */
    private static int rank(int number, int[] fences) {
        int rank = 0;
        for (int fence : fences) {
            rank += fence == 0 ? 0 : Integer.signum(number - fence) + 1;
        }
        return rank;
    }

    /** The keys of the lease go at once, which allows more than their expiry would. */
    void endLease(int member) {
        for (Server server : servers) {
            if (server.owner == member) {
                server.owner = 0;
                server.keyLeft = 0;
            }
        }
        members[member].lease = new Lease();
    }

    /** Whether two leases are valid, or one is although another has begun since its grant. */
    boolean isWrong() {
        int valid = 0;
        for (Member member : members) {
            if (member.lease.validLeft > 0 && (member.lease.isOvertaken || ++valid > 1)) {
                return true;
            }
        }
        return false;
    }
}
