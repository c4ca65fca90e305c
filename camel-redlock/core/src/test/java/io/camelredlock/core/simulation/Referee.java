// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.Resource;
import io.camelredlock.core.model.ClientClock;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.model.VirtualTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Asks every process after every event whether it believes to hold, and says when two do at once, when a lease that was over
 * comes back, or when a fencing token is out of order. Of the engine it uses only what it tells its user. Where nodes can be
 * believed, they must confirm each holder.
 */
public final class Referee {

    /** One claim, and when it ends by the clock of its process unless the process learns better before. */
    private static final class Term {
        private final Claim claim;
        private final ClientClock clock;
        private final String member;
        private final Map<Resource, Long> tokens;
        private boolean mayBeRemoved;
        private long endNanos;
        private long steps = -1;

        Term(Claim claim, ClientClock clock, String member) {
            this.claim = claim;
            this.clock = clock;
            this.member = member;
            this.tokens = claim.tokens();
            renew();
        }

        /**
         * Whether it goes on. A process that does not run holds as long as its own clock says: it would find the lease valid if
         * it woke now. Past the end it is not even asked: whatever it learned since came too late (S-L2).
         */
        boolean goesOn() {
            if (clock.nanos() >= endNanos || !isAsBefore() && !claim.isValid()) {
                return false;
            }
            renew();
            return true;
        }

        /** Whether it is valid again though it was over. */
        boolean cameBack() {
            boolean valid = !isAsBefore() && claim.isValid();
            steps = clock.steps();
            return valid;
        }

        /** Whether its process has done nothing since it was last asked, so that there is no need to. */
        boolean isAsBefore() {
            return clock.steps() == steps;
        }

        private void renew() {
            if (!isAsBefore()) {
                steps = clock.steps();
                endNanos = clock.nanos() + claim.remaining().toNanos();
            }
        }

        boolean concerns(Resource resource) {
            return tokens.containsKey(resource);
        }

        boolean excludes(Term other) {
            return !Collections.disjoint(tokens.keySet(), other.tokens.keySet());
        }
    }

    private final VirtualTime time;
    private final Figures figures;
    private final List<Term> terms = new ArrayList<>();
    private final List<Term> over = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private final List<SimulatedCandidate> candidates = new ArrayList<>();
    private final List<Removal> removals = new ArrayList<>();
    private final Map<Resource, Long> highest = new HashMap<>();
    private final boolean judgesTokens;
    private final long waitNanos;
    private final long watchNanos;
    private List<ModelServer> witnesses = List.of();

    /**
     * Watches leases that are over for so long.
     *
     * @param judgesTokens whether fencing tokens are judged: counters that were lost are replaced by clocks, which must then be
     *     right
     * @param waitNanos how long who takes over from a removed holder waits, until that must know; 0 in classic
     */
    public Referee(VirtualTime time, Figures figures, boolean judgesTokens, long waitNanos, long watchNanos) {
        this.time = time;
        this.figures = figures;
        this.judgesTokens = judgesTokens;
        this.waitNanos = waitNanos;
        this.watchNanos = watchNanos;
    }

    /** These are all nodes, and they keep their data and right clocks: whoever holds must have a quorum of keys on them. */
    public void believe(List<ModelServer> servers) {
        witnesses = servers;
    }

    /** Sees by itself when it leads. */
    public void watch(SimulatedCandidate candidate) {
        candidates.add(candidate);
    }

    /**
     * An operator removes whatever anybody holds of the resource until what is returned is run, or its process ends. Who held
     * meanwhile may lose it. In classic, where nobody waits, a removed holder does not know yet that it holds no more, so it may
     * hold beside the next one.
     */
    public Runnable removing(Resource resource, ClientClock clock, List<ModelServer> servers) {
        List<Term> held = terms.stream().filter(term -> term.concerns(resource)).toList();
        Removal removal = new Removal(
                time, resource, clock, held.stream().map(term -> term.member).toList(), servers);
        removals.add(removal);
        held.forEach(term -> term.mayBeRemoved = true);
        return removal;
    }

    /**
     * A process was granted the lock, or adopted it. Who adopts is the next holder like any other. A token is judged only if its
     * lease is still valid: a dead grant may be late.
     */
    public void granted(Claim claim, ClientClock clock, String member) {
        Term term = new Term(claim, clock, member);
        term.mayBeRemoved =
                removals.stream().anyMatch(removal -> removal.mayHit(member, term.tokens.keySet(), waitNanos));
        if (!claim.isValid()) {
            over.add(term);
            return;
        }
        figures.count(Figures.Figure.TERMS);
        term.tokens.forEach(this::judge);
        terms.add(term);
        look();
    }

    private void judge(Resource resource, long token) {
        long before = highest.getOrDefault(resource, 0L);
        if (judgesTokens && token <= before) {
            report("token " + token + " after " + before);
        }
        highest.put(resource, Math.max(before, token));
    }

    public void look() {
        removals.forEach(Removal::observe);
        for (int i = over.size() - 1; i >= 0; i--) {
            if (isSettled(over.get(i))) {
                over.remove(i);
            }
        }
        for (int i = terms.size() - 1; i >= 0; i--) {
            if (!terms.get(i).goesOn()) {
                over.add(terms.remove(i));
            }
        }
        for (SimulatedCandidate candidate : candidates) {
            Claim led = candidate.newTerm();
            if (led != null) {
                granted(led, candidate.clock(), candidate.memberId());
            }
        }
        for (int i = 0; i < terms.size(); i++) {
            judge(i);
        }
    }

    private void judge(int place) {
        Term term = terms.get(place);
        if (isExcused(term)) {
            return;
        }
        for (Term other : terms.subList(0, place)) {
            if (term.excludes(other) && !isExcused(other)) {
                report("two hold at once: " + term.member + " and " + other.member);
            }
        }
        if (!isWitnessed(term)) {
            report("one holds without a quorum of keys: " + term.member);
        }
    }

    /** Where nobody waits for a removed holder, it may go on until it looks at the nodes. */
    private boolean isExcused(Term term) {
        return term.mayBeRemoved && waitNanos == 0;
    }

    /** Something is not as it should be. Members are named without what engines add at random, so that a seed replays exactly. */
    public void report(String violation) {
        violations.add(time.nanos() + ": " + violation.replaceAll("\\b(m\\d+)-[0-9a-f]{6}\\b", "$1"));
    }

    /**
     * Whether a quorum of nodes has a live key of the holder's. Keys are known by the member and the fencing token beside them:
     * those under the tokens of heals are the lease's own, too, and those of its process's earlier leases are not.
     */
    private boolean isWitnessed(Term term) {
        int keys = 0;
        for (ModelServer witness : witnesses) {
            keys += hasAll(witness, term) ? 1 : 0;
        }
        return 2 * keys > witnesses.size() || witnesses.isEmpty();
    }

    private static boolean hasAll(ModelServer witness, Term term) {
        for (Map.Entry<Resource, Long> token : term.tokens.entrySet()) {
            if (!witness.isHeldBy(term.member, token.getKey(), token.getValue())) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether a lease that is over need not be watched any more. Asked only when its process has done all it had to do when it
     * woke: to ask before could be what makes it notice the end.
     */
    private boolean isSettled(Term term) {
        if (!term.clock.isAwake()) {
            return term.clock.isKilled();
        }
        if (term.cameBack()) {
            report("a lease came back that was over");
            return true;
        }
        if (!term.mayBeRemoved && term.claim.isForced()) {
            report("an operator removed a later holder: " + term.member);
            return true;
        }
        return term.clock.nanos() - term.endNanos > watchNanos;
    }

    public List<String> violations() {
        return violations;
    }
}
