// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.mutation;

import java.util.List;

/** Each rule that shortens or demands a takeover wait, broken once. */
final class WaitMutants {

    /** These give two holders. */
    static final List<Mutation> UNSAFE = List.of(
            new Mutation(
                    "S-T2 data is dated from before its first marker",
                    "NodeHistory",
                    "known = shown.incarnation();",
                    "if (!isMarked && known.isKnown() && DataSetComparison.isContinuedBy(known, shown.incarnation())) { known = shown.incarnation(); isMarked = true; return; } known = shown.incarnation();",
                    "DoubleFaultTest#secondFlushRestartsTheWait"),
            new Mutation(
                    "S-T2 random schedules flush twice",
                    "NodeHistory",
                    "known = shown.incarnation();",
                    "if (!isMarked && known.isKnown() && DataSetComparison.isContinuedBy(known, shown.incarnation())) { known = shown.incarnation(); isMarked = true; return; } known = shown.incarnation();",
                    "GUARDED:double_faults"),
            new Mutation(
                    "S-T2 a step ages the marker",
                    "NodeHistory",
                    "+ clock.riseNanos() / 1_000_000",
                    "",
                    "DoubleFaultTest#clockStepDoesNotAgeANewMarker"),
            new Mutation(
                    "S-T2 random schedules age the marker",
                    "NodeHistory",
                    "+ clock.riseNanos() / 1_000_000",
                    "",
                    "GUARDED:double_faults"),
            new Mutation(
                    "S-T2 a marker's age counts after a gap",
                    "NodeHistory",
                    "&& !clock.hadGap(nowNanos)",
                    "",
                    "DoubleFaultTest#markerThatWasWrittenWithinAGapHasNoAge"),
            new Mutation(
                    "S-T4 the rise of a clock is ignored",
                    "ClockHistory",
                    "return nanos > toleranceNanos ? nanos : 0;",
                    "return 0;",
                    "GUARDED"),
            new Mutation(
                    "S-T4 the wait leaves out the rise",
                    "ClockHistory",
                    "leftNanos = riseNanos + driftNanos",
                    "leftNanos = riseNanos / 2 + driftNanos",
                    "WaitLengthTest#clockStepCostsOnlyTheRestOfTheLease"),
            new Mutation(
                    "S-T4 a gap bounds the rise",
                    "ClockHistory",
                    "afterGap.orWorse(afterRefusal)",
                    "afterRefusal",
                    "DoubleFaultTest#stepBackAndForwardWithinAGapIsOutwaited"),
            new Mutation(
                    "S-T4 random schedules step within a gap",
                    "ClockHistory",
                    "afterGap.orWorse(afterRefusal)",
                    "afterRefusal",
                    "GUARDED:double_faults"),
            new Mutation(
                    "S-T4 an unknown end counts as none",
                    "ClockHistory",
                    "if (endMillis == 0) {",
                    "if (endMillis <= 0) {",
                    "UnknownEndTest#waitsAfterAClockStep"),
            new Mutation(
                    "S-T4 a rise after a step is ignored",
                    "ClockHistory",
                    "beyondTolerance(riseSinceStep.nanos())",
                    "0",
                    "ClockHistoryTest#aRiseAfterAStepOutlastsTheStep"),
            new Mutation(
                    "S-T4 a step in a slow reply is dropped",
                    "ClockJumpBound",
                    "&& last().fits(low, high)",
                    "",
                    "ClockHistoryTest#aStepStillCountsAfterItWasUndone(1000, 200)"),
            new Mutation(
                    "S-T4 a step of days counts like any other",
                    "ClockHistory",
                    "riseNanos > LONGEST_RISE_NANOS",
                    "false",
                    "DoubleFaultTest#stepThatExpiresTheMetaHashIsOutwaited"),
            new Mutation(
                    "S-T4 a release clears the unreleased end",
                    "ModelScript",
                    "\"\", 0, meta.vanishedMillis())",
                    "\"\", 0, 0)",
                    "DoubleFaultTest#failedAttemptDoesNotHideAnUnreleasedGrant"),
            new Mutation(
                    "S-T5 a shortened wait counts an unclean node",
                    "TakeoverRule",
                    "quorum.isReachedBy(proven) ? proven : counted",
                    "false ? proven : counted",
                    "DoubleFaultTest#shortenedWaitCountsNoUncleanNode"),
            new Mutation(
                    "S-T5 the wait ends with the first clean node",
                    "TakeoverRule",
                    "quorum.earliest(fromNowByNode)",
                    "java.util.Arrays.stream(fromNowByNode).min().orElseThrow()",
                    "GUARDED"),
            new Mutation(
                    "S-T9 a new marker under the same ids is the same data",
                    "NodeHistory",
                    "afterNewData = newDataWaitNanos < 0",
                    "afterNewData = newDataWaitNanos < 0 || origin == TakeoverCause.FLUSH",
                    "MARKER"),
            new Mutation(
                    "S-R6 a forced release delays no name",
                    "ClockHistory",
                    "(riseNanos == 0 && !isAhead)",
                    "riseNanos == 0",
                    "WaitLengthTest#forcedReleaseDelaysOnlyItsOwnName"),
            new Mutation(
                    "S-N5 a member waits for its own ttl",
                    "RedlockOptions",
                    "mixedTtl ? LONGEST_MIXED_TTL :",
                    "",
                    "MixedTtlScheduleTest#shortMemberOutwaitsALongLease"),
            new Mutation(
                    "S-N5 short keys are not padded",
                    "ModelCall",
                    "+ padMillis",
                    "",
                    "MixedTtlScheduleTest#shortLeaseSurvivesAToleratedClockStep"));

    /** These cause waits or refusals that are needless, or waits that are too long. */
    static final List<Mutation> SLOW = List.of(
            new Mutation(
                    "S-T4 released names wait after a pause",
                    "ClockHistory",
                    "if (endMillis == 0) { return GrantTrust.CLEAN;",
                    "if (endMillis == 0) { return afterGap.at(grant.sentNanos());",
                    "GUARDED:new_names"),
            new Mutation(
                    "S-T4 released names wait after a slow reply",
                    "ClockHistory",
                    "if (endMillis == 0) { return GrantTrust.CLEAN;",
                    "if (endMillis == 0) { return judgeEnd(0, riseNanos, grant);",
                    "GUARDED:new_names,slow_replies"),
            new Mutation(
                    "S-T4 the smallest rise counts",
                    "ClockHistory",
                    "return nanos > toleranceNanos ? nanos : 0;",
                    "return nanos;",
                    "WaitLengthTest#expiredGrantNeedsNoWaitWhileClocksAreSteady"),
            new Mutation(
                    "S-A5 a single attempt takes keys although it must wait",
                    "AcquisitionStarter",
                    "check.isNeeded()",
                    "false",
                    "SingleAttemptTest#aMemberThatWouldHaveToWaitLeavesTheLockToTheOthers(true)"),
            new Mutation(
                    "S-A6 a split vote is final",
                    "RetryPlan",
                    "if (!result.isSplit()) {",
                    "if (size > 0) {",
                    "SingleAttemptTest#noTickIsLost(8, down, 0)"),
            new Mutation(
                    "S-A6 a cancelled caller leaves the line at once",
                    "AcquireLoop",
                    "nodes.size() > 1 && attempting",
                    "attempts < 0",
                    "CancelledAttemptTest#theNextInLineBeginsWhenTheCancelledAttemptHasEnded"),
            new Mutation(
                    "S-A6 the keys of a cancelled attempt turn the next caller away",
                    "AcquireLoop",
                    "metCancelled && nodes.options().memberId().equals(outcome.holder())",
                    "attempts < 0",
                    "CancelledAttemptTest#aSingleAttemptOutlastsACancelledOneThatWins"),
            new Mutation(
                    "S-A9 a candidate that would have to wait wins the expired keys",
                    "RetryPlan",
                    "pause + delayAtExpiry.applyAsLong(free)",
                    "pause",
                    "CandidateDelayTest#aFarFollowerTakesOverFromALeaderThatReturns(1)"),
            new Mutation(
                    "S-A7 an attempt waits although a contender has a clean node",
                    "ShorterTakeoverSearch",
                    "possible[node] = trust.judge(node, vote);",
                    "",
                    "GUARDED:healthy_majority"),
            new Mutation(
                    "S-A7 a round ends before the clean nodes have answered",
                    "ShorterTakeoverSearch",
                    "|| rule.isDecided(withContested(granted, votes), outstanding)",
                    "|| true",
                    "ShorterTakeoverSearchTest#theRoundAwaitsTheLastCleanNode"),
            new Mutation(
                    "S-A7 a wait goes on after a clean node is back",
                    "SilentNodeWatch",
                    "whenShorter.run();",
                    "",
                    "ShorterTakeoverSearchTest#theWaitEndsWhenACleanNodeIsBack"),
            new Mutation(
                    "S-T5 no wait is shortened",
                    "TakeoverRule",
                    "if (trustsEvidence()) {",
                    "if (false) {",
                    "WaitLengthTest#vanishedKeyDelaysOtherNamesForTheRestOfTheLongestHold"),
            new Mutation(
                    "S-R6 a forced release delays all names",
                    "ModelScript",
                    "store.forceEnd(resource, gone);",
                    "",
                    "GUARDED:new_names,operator"));

    private WaitMutants() {}
}
