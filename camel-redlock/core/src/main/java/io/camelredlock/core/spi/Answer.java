// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.spi;

import java.util.List;

/**
 * One node's answer to one command.
 *
 * @param outcome the kind of answer
 * @param fences for GRANTED and OK, the fencing counter of each resource; otherwise empty, unless the {@link Verb} says
 *     so
 * @param present for HELD, the grant that blocks; for {@link Verb#FORCE}, the removed grant; for {@link #MARKED}, the
 *     mark
 * @param reason for LOST, INELIGIBLE and FAILED, the cause, worded for operators; for GRANTED, {@link #NEW},
 *     {@link #MARKED} or empty; for HELD, {@link #CLAIMED} or empty; otherwise empty
 * @param evidence the state of the node's data and clock
 * @param members for {@link Verb#STAND}, the registered members; otherwise empty, unless the {@link Verb} says so
 */
public record Answer(
        Outcome outcome, List<Long> fences, Present present, String reason, Evidence evidence, List<Member> members) {

    /** The reason of a {@link #lost} answer when the keys are gone. */
    public static final String ABSENT = "absent";

    /** The reason of a {@link #lost} answer when somebody else has the resource. */
    public static final String OTHER = "other";

    /** The reason of a {@link #lost} answer when an operator removed it ({@code Redlock.forceRelease}). */
    public static final String FORCED = "forced";

    /** The reason of a {@link #grantedNew} answer. */
    public static final String NEW = "new";

    /** The reason of a {@link #grantedMarked} answer. */
    public static final String MARKED = "marked";

    /** The reason of an answer for which {@link #isClaim} holds. */
    public static final String CLAIMED = "claimed";

    /** Begins the reason of a {@link #failed} answer when a key of the command has another type than ours. */
    public static final String FOREIGN_TYPE = "a key is of a foreign type (WRONGTYPE)";

    /** Begins the reason of an {@link #ineligible} answer when a fencing counter is out of range. */
    public static final String BAD_COUNTER = "counter: ";

    private static final Present NOBODY = new Present("", 0);

    /**
     * A grant that was found on a node.
     *
     * @param holder the member id of the holder; empty if the node has none
     * @param remainingMillis the remaining time to live; −1 if the key does not expire
     * @param grant for {@link Verb#INSPECT}, the SHA-1 of the secret token, which identifies the grant; otherwise empty
     */
    public record Present(String holder, long remainingMillis, String grant) {

        /** Creates a grant without an identifier. */
        public Present(String holder, long remainingMillis) {
            this(holder, remainingMillis, "");
        }
    }

    /**
     * A registered member.
     *
     * @param remainingMillis the time until its entry expires
     */
    public record Member(String id, long remainingMillis) {}

    public Answer {
        fences = List.copyOf(fences);
        members = List.copyOf(members);
    }

    /** The node granted the resources, with these fencing counters. */
    public static Answer granted(List<Long> fences) {
        return new Answer(Outcome.GRANTED, fences, NOBODY, "", Evidence.NONE, List.of());
    }

    /**
     * The node granted a key of work for which it had neither a mark nor a fencing counter, so nobody can have done
     * that work (S-W7).
     */
    public static Answer grantedNew(List<Long> fences) {
        return new Answer(Outcome.GRANTED, fences, NOBODY, NEW, Evidence.NONE, List.of());
    }

    /**
     * The node granted a key of work whose mark a read would find, and keeps that mark for this time (S-W8).
     */
    public static Answer grantedMarked(List<Long> fences, long remainingMillis) {
        return new Answer(Outcome.GRANTED, fences, new Present("", remainingMillis), MARKED, Evidence.NONE, List.of());
    }

    /** The command succeeded, with these fencing counters. A release has none. */
    public static Answer ok(List<Long> fences) {
        return new Answer(Outcome.OK, fences, NOBODY, "", Evidence.NONE, List.of());
    }

    /** The node lists these members. */
    public static Answer standing(List<Member> members) {
        return new Answer(Outcome.OK, List.of(), NOBODY, "", Evidence.NONE, members);
    }

    /** Somebody else has this grant. */
    public static Answer held(Present grant) {
        return new Answer(Outcome.HELD, List.of(), grant, "", Evidence.NONE, List.of());
    }

    /** The node removed this holder's grant, which had this time left; −1 means no expiry. */
    public static Answer removed(long remainingMillis, String holder) {
        return new Answer(Outcome.OK, List.of(), new Present(holder, remainingMillis), "", Evidence.NONE, List.of());
    }

    /** The token owns nothing here: {@link #ABSENT}, {@link #OTHER} or {@link #FORCED}. */
    public static Answer lost(String reason) {
        return without(Outcome.LOST, reason);
    }

    /** The node must not vote. */
    public static Answer ineligible(String reason) {
        return without(Outcome.INELIGIBLE, reason);
    }

    /** The command failed. The node may still have executed it, unless the reason rules that out. */
    public static Answer failed(String reason) {
        return without(Outcome.FAILED, reason);
    }

    private static Answer without(Outcome outcome, String reason) {
        return new Answer(outcome, List.of(), NOBODY, reason, Evidence.NONE, List.of());
    }

    /** Returns a copy of a {@link #held} answer which says that a claim blocks, and no lease. */
    public Answer claimed() {
        return new Answer(outcome, fences, present, CLAIMED, evidence, members);
    }

    /** Whether a claim blocks: its member has lost the lease, and keeps others out until its work ends. */
    public boolean isClaim() {
        return outcome == Outcome.HELD && reason.equals(CLAIMED);
    }

    /** Returns a copy with this evidence. */
    public Answer withEvidence(Evidence shown) {
        return new Answer(outcome, fences, present, reason, shown, members);
    }

    /** Returns {@link Present#remainingMillis} of the blocking or removed grant. */
    public long remainingMillis() {
        return present.remainingMillis();
    }

    /** Returns {@link Present#holder} of the blocking or removed grant. */
    public String holder() {
        return present.holder();
    }
}
