// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.drill;

import io.camelredlock.testkit.internal.drill.ProbeLine.Kind;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Collects a member's reports on one call of the drilled method. Thread-safe. */
public final class ObservedCall {

    private final int member;
    private final Map<Kind, ProbeLine> lines = new ConcurrentHashMap<>();
    private volatile long lastSeen;

    ObservedCall(int member) {
        this.member = member;
    }

    void add(ProbeLine line) {
        lines.putIfAbsent(line.kind(), line);
        lastSeen = line.time();
    }

    public int member() {
        return member;
    }

    public long lastSeen() {
        return lastSeen;
    }

    /** When the call entered the method's body under its lock, or 0 if it has not. */
    public long entered() {
        ProbeLine line = lines.get(Kind.ENTERED);
        return line == null ? 0 : line.time();
    }

    /** The tick, or 0 if the call runs none or has not entered. */
    public long tick() {
        return entered() == 0 ? 0 : Long.parseLong(details(Kind.ENTERED).getFirst());
    }

    public boolean sharesLockWith(ObservedCall other) {
        return !Collections.disjoint(locks(), other.locks());
    }

    private List<String> locks() {
        return details(Kind.ENTERED).stream().skip(1).toList();
    }

    private List<String> details(Kind kind) {
        ProbeLine line = lines.get(kind);
        return line == null ? List.of() : line.details();
    }

    boolean wasHeldSince(long time) {
        ProbeLine line = lines.get(Kind.HELD);
        return line != null && line.time() >= time;
    }

    /** Completes the sentence "The call was held ...". */
    public String placeOfHold() {
        return details(Kind.HELD).getFirst();
    }

    public boolean hasLostItsLock() {
        return lines.containsKey(Kind.LOST);
    }

    public boolean hasReturned() {
        return lines.containsKey(Kind.RETURNED);
    }

    public boolean hasEnded() {
        return hasReturned() || lines.containsKey(Kind.THREW);
    }

    /** Completes the sentence "The call ...". */
    public String outcome() {
        if (hasReturned()) {
            return entered() == 0 ? "got no lock" : hasLostItsLock() ? "returned without its lock" : "returned";
        }
        return hasEnded() ? "threw " + details(Kind.THREW).getFirst() : "has not ended";
    }
}
