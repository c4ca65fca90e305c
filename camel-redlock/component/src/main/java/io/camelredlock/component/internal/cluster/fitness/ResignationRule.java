// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.fitness;

import io.camelredlock.component.internal.cluster.balance.BalancerCommand;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Decides when a member whose routes fail gives their namespace up, and when it competes again. It only chooses where
 * the member competes, so a wrong choice can delay a leader but never create a second one.
 *
 * <p>The <i>limit</i> is the time set by {@code resignWhenFailing}. A leader whose route has failed for one limit hands
 * over. It is then a <i>last resort</i>: it competes only when nobody has led for some seconds. That <i>spell</i> lasts
 * 8 limits, and doubles with each resignation up to 128. If it leads and fails again, the cause is probably shared, so
 * it is <i>patient</i>: it hands over only after 2 limits, doubling up to 16. A member that has left hung work behind
 * is a last resort while that work runs.
 *
 * <p>The caller supplies the time, in nanoseconds, and the random numbers. Thread-safe.
 */
final class ResignationRule {

    /**
     * The state of the namespace, as this member knows it.
     *
     * @param term the fencing token while this member leads, and otherwise 0
     * @param drains whether it has stepped down and still waits for its work
     * @param leader the other member that leads
     * @param mayMove whether another member is listed, and a move for balance could begin now
     */
    record Situation(long term, boolean drains, Optional<String> leader, boolean hasQuorum, boolean mayMove) {}

    private static final int FIRST_SPELL_IN_LIMITS = 8;
    private static final int MOST_DOUBLINGS = 4;

    /**
     * A leader that lasts for so many limits counts as working, because even the most patient one would have handed
     * over by then.
     */
    private static final int SOUND_TERM_IN_LIMITS = 20;

    /** Keeps the longest spell within the range of a long. */
    private static final long LONGEST_LIMIT = Duration.ofDays(365).toNanos();

    /** Within this time a member that is no last resort takes a vacant namespace. */
    private static final long PROMPT_TAKEOVER = Duration.ofSeconds(2).toNanos();

    private static final long SHORTEST_VACANCY = Duration.ofSeconds(3).toNanos();
    private static final long LONGEST_VACANCY = Duration.ofMillis(4_500).toNanos();

    /**
     * How long the latest leader lets the namespace stay vacant. It waits longest, so that another last resort tries
     * first.
     */
    private static final long OWN_VACANCY = Duration.ofSeconds(5).toNanos();

    private final long limit;
    private final RandomGenerator random;
    private int resignations;
    private long spellEnd;
    private boolean hasHungWork;
    private long abandonedUntil;
    private long vacantSince;
    private long neededVacancy;
    private String lastLeader = "";
    private long lastLeaderSince;

    /**
     * Whether no sound member seems to be left. In a large cluster a spell ends before the member's next turn, and each
     * such member would otherwise move the namespace again after one limit.
     */
    private boolean allSeemToFail;

    private long term;
    private boolean isPatient;
    private long failedFor;
    private long wellSince;
    private boolean wantsOut;

    /** With a limit of 0, failing routes never move a namespace. */
    ResignationRule(long limit, RandomGenerator random, long now) {
        this.limit = Math.min(limit, LONGEST_LIMIT);
        this.random = random;
        this.spellEnd = now;
        this.abandonedUntil = now;
        this.vacantSince = now;
    }

    /** Notes the time between the first and the latest sign of the route that has failed longest. */
    synchronized void routeFails(long inTerm, long nanos, long now) {
        if (inTerm == term) {
            failedFor = nanos;
            wellSince = now;
        }
    }

    synchronized void routesWork(long inTerm, long now) {
        if (inTerm == term) {
            failedFor = 0;
            if (now - wellSince >= FIRST_SPELL_IN_LIMITS * limit) {
                forgetFailures(now);
            }
        }
    }

    /** Whether the present move is one away from a failing route. */
    synchronized boolean wantsOut() {
        return wantsOut;
    }

    /** Begins a spell as last resort, because the member has stepped down for a failing route. */
    synchronized void handedOver(long now) {
        wantsOut = false;
        spellEnd = now + doubled(FIRST_SPELL_IN_LIMITS * limit, resignations);
        resignations = Math.min(resignations + 1, MOST_DOUBLINGS);
    }

    synchronized void setHungWork(boolean runs) {
        hasHungWork = runs;
    }

    /**
     * Keeps the member from competing until its abandoned lease has expired, and another has had time to take over. An
     * election does not show a member its own abandoned lease, so it would race the others.
     */
    synchronized void leaseExpiresBy(long latest) {
        abandonedUntil = latest + PROMPT_TAKEOVER;
    }

    synchronized void forgive(long now) {
        forgetFailures(now);
        hasHungWork = false;
        abandonedUntil = now;
    }

    private void forgetFailures(long now) {
        resignations = 0;
        spellEnd = now;
        isPatient = false;
        allSeemToFail = false;
    }

    synchronized boolean isLastResort(long now) {
        return hasHungWork || now - spellEnd < 0 || now - abandonedUntil < 0;
    }

    /** Whether the balancers should count on other members for this namespace. */
    synchronized boolean declines(boolean leads, long now) {
        return leads ? wantsOut : isLastResort(now);
    }

    /**
     * Amends the balancer's command, which is always COMPETE for a member without one. Call this several times a
     * second.
     */
    synchronized BalancerCommand decide(BalancerCommand asked, Situation situation, long now) {
        if (situation.term() != term) {
            term = situation.term();
            isPatient = isLastResort(now) || allSeemToFail;
            failedFor = 0;
            wellSince = now;
        }
        followVacancy(situation, now);
        long patience = isPatient ? doubled(limit, Math.max(1, resignations)) : limit;
        wantsOut = term != 0 && limit > 0 && failedFor >= patience && situation.hasQuorum() && situation.mayMove();
        if (wantsOut) {
            return BalancerCommand.HAND_OVER;
        }
        if (term != 0 || !isLastResort(now)) {
            return asked;
        }
        boolean stepsIn = now - vacantSince >= neededVacancy && now - abandonedUntil >= 0;
        return stepsIn ? BalancerCommand.COMPETE : BalancerCommand.OBSERVE;
    }

    private void followVacancy(Situation situation, long now) {
        String leader = situation.leader().orElse("");
        if (!leader.equals(lastLeader)) {
            lastLeader = leader;
            lastLeaderSince = now;
        } else if (!leader.isEmpty() && now - lastLeaderSince >= SOUND_TERM_IN_LIMITS * limit) {
            allSeemToFail = false;
        }
        if (term != 0 || situation.drains()) {
            vacantSince = now;
            neededVacancy = OWN_VACANCY;
        } else if (!leader.isEmpty() || !situation.hasQuorum()) {
            vacantSince = now;
            // The time is random, or two failing members could pass the namespace to each other while a recovered one
            // waits.
            neededVacancy = random.nextLong(SHORTEST_VACANCY, LONGEST_VACANCY);
        } else if (now - spellEnd < 0 && now - vacantSince > PROMPT_TAKEOVER) {
            allSeemToFail = true;
        }
    }

    private static long doubled(long nanos, int times) {
        return nanos << times;
    }
}
