// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.failover;

import io.camelredlock.examples.failover.Ledger.Tick;
import io.camelredlock.examples.failover.Recording.Term;
import java.util.ArrayList;
import java.util.List;

/** The check: did two members ever own the route at once? */
final class Overlaps {

    private Overlaps() {}

    /** Describes each pair of members whose leases were valid at once, and each stale tick that the ledger accepted. */
    static List<String> find(List<Term> terms, List<Tick> ticks) {
        List<String> found = new ArrayList<>();
        for (int i = 0; i < terms.size(); i++) {
            Term one = terms.get(i);
            for (Term other : terms.subList(i + 1, terms.size())) {
                if (!one.member().equals(other.member()) && one.from() < other.to() && other.from() < one.to()) {
                    found.add(one.member() + " and " + other.member() + " had valid leases at once");
                }
            }
        }
        stale(ticks).stream()
                .filter(Tick::accepted)
                .forEach(tick ->
                        found.add("the ledger accepted a tick of " + tick.member() + " after one of a later term"));
        return found;
    }

    /** Returns the ticks that follow one with a higher fencing token. */
    static List<Tick> stale(List<Tick> ticks) {
        List<Tick> stale = new ArrayList<>();
        long highest = 0;
        for (Tick tick : ticks) {
            if (tick.token() < highest) {
                stale.add(tick);
            }
            highest = Math.max(highest, tick.token());
        }
        return stale;
    }
}
