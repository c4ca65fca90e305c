// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.mutation;

import java.util.List;

/** Each rule of marks, broken once. {@code MarksAgainstRedisIT} has the mutants of the script. */
final class MarkMutants {

    private static final String SCHEDULES = "MarkScheduleTest#noFinishedKeyRunsAgainWhileAMajorityKeepsItsMark";

    static final List<Mutation> ALL = List.of(
            new Mutation(
                    "S-W2 one answer decides",
                    "MarkRounds",
                    "return nodes.quorum().isReachedBy(votes.granted());",
                    "return !votes.granted().isEmpty();",
                    SCHEDULES),
            new Mutation(
                    "S-W2 a read needs no quorum",
                    "MarkRounds",
                    "requireQuorum(\"reading \", mark, votes);",
                    "",
                    "MarksTest#withoutAQuorumAReadFailsAndNamesTheNodes"),
            new Mutation("S-W2 the lowest number counts", "MarkRounds", ".max();", ".min();", SCHEDULES),
            new Mutation(
                    "S-W3 a write needs no quorum",
                    "MarkRounds",
                    "requireQuorum(\"writing \", mark, votes)",
                    "{}",
                    SCHEDULES),
            new Mutation(
                    "S-W3 a number falls",
                    "ModelMarks",
                    "Math.max(number, number(key, now).orElse(0))",
                    "number",
                    "MarksTest#aNumberOnlyRises"),
            new Mutation(
                    "S-W4 late answers are not repaired",
                    "MarkRepair",
                    "if (vote.kind() == Vote.Kind.GRANTED) {",
                    "if (false) {",
                    SCHEDULES),
            new Mutation(
                    "S-W6 a step of hours goes unnoticed",
                    "NodeHistories",
                    "riseNanos() >= WORK_HASH_NANOS",
                    "riseNanos() < 0",
                    "WorkWaitTest#aStepThatExpiresTheHashOfWorkMakesTheNextWorkerWait"),
            new Mutation(
                    "S-W7 one new grant decides",
                    "Votes",
                    "&& !Answer.NEW.equals(vote.answer().reason())) {\n                return false;",
                    ") {\n                return Answer.NEW.equals(vote.answer().reason());",
                    "NewWorkTest#oneNodeThatGrantedTheKeyBeforeMakesTheWorkerRead"),
            new Mutation(
                    "S-W7 a key stays new through a takeover wait",
                    "AcquireAttempt",
                    "lease != null && wait == null",
                    "lease != null",
                    "NewWorkTest#aWorkerThatFinishesDuringATakeoverWaitIsNotRepeated"),
            new Mutation("S-W8 every grant shows a mark", "MarkRounds", "return shown > 0;", "return true;", SCHEDULES),
            new Mutation(
                    "S-W8 a duplicate repairs nothing",
                    "MarkRounds",
                    "lasting < nodes.size()",
                    "lasting == 0",
                    "NewWorkTest#aMarkOnOneGrantingNodeCountsAndIsRepaired"),
            new Mutation(
                    "S-W9 a batch forgets a failed key",
                    "MarkBatch",
                    "open.add(key);",
                    "",
                    "MarkBatchTest#anOutageCostsAFewProbesAndLosesNoKey"),
            new Mutation(
                    "S-W10 the release is not put off",
                    "HeldLease",
                    "event == null || event.isDone() || !keepsOthersOut()",
                    "true",
                    "MarkResenderTest#aWaitingMemberRepeatsNoTickAndKeepsThePause"),
            new Mutation(
                    "S-W10 maxHold ends the lease",
                    "HeldLease",
                    "}\n        keepAlive();",
                    "}",
                    "MarkResenderTest#theLeaseOutlastsItsMaxHoldAndEndsWithTheMark"),
            new Mutation(
                    "S-W10 a refused copy counts",
                    "MarkResender",
                    "if (isConfirmed) {",
                    "if (true) {",
                    "MarkResenderTest#theLeaseOutlastsItsMaxHoldAndEndsWithTheMark"),
            new Mutation(
                    "S-W10 a late mark undoes a clear",
                    "MarkReading",
                    "sinceClearMillis > TimeUnit.NANOSECONDS.toMillis(nanos)",
                    "true",
                    "MarkResenderTest#aLateMarkDoesNotUndoAClearThatItsMemberHasMissed"),
            new Mutation(
                    "S-W10 a member overlooks its own mark",
                    "UnwrittenMarks",
                    "own == null ?",
                    "true ?",
                    "MarkResenderTest#aMemberFindsItsOwnMarkBeforeTheNodesTakeIt"),
            new Mutation(
                    "S-W10 the attempts outlast the hour",
                    "MarkResender",
                    "Duration.ofHours(1)",
                    "Duration.ofHours(2)",
                    "MarkResenderTest#theMemberGivesUpAfterAnHour"),
            new Mutation(
                    "S-W10 a late mark undoes a forget",
                    "MarkRounds",
                    "ask(command(MarkAction.COPY, mark, number), this::isDecided)",
                    "ask(command(MarkAction.WRITE, mark, number), this::isDecided)",
                    "MarkResenderTest#aLateMarkDoesNotUndoTheForgetOfAnotherMember"));

    private MarkMutants() {}
}
