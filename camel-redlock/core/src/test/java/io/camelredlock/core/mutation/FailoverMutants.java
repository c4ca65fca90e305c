// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.mutation;

import java.util.List;

/** Each rule for replicated nodes and mixed ttls, left out once. A directed schedule must fail without it. */
final class FailoverMutants {

    /** Bugs in the classes that are shipped. */
    static final List<Mutation> IN_THE_ENGINE = List.of(
            new Mutation(
                    "S-N5 a member waits for its own ttl",
                    "RedlockOptions",
                    "mixedTtl ? LONGEST_MIXED_TTL :",
                    "",
                    "MixedTtlScheduleTest#aShortMemberOutwaitsALongLease"),
            of(
                    "S-M2 the lease outlives its mandate",
                    "Mandates",
                    "return vote.answer().evidence().mandate().askedNanos();",
                    "return OptionalLong.empty();",
                    "aLeaseEndsWithItsMandate"),
            of(
                    "S-M4 no wait after a promotion",
                    "NodeHistory",
                    "predecessor.limit(judgeServer(shown), shown.clock().sentNanos())",
                    "GrantTrust.CLEAN",
                    "aLeaseEndsWithItsMandate"),
            of(
                    "S-M9 a healed cell counts at once",
                    "NodeHistory",
                    "mandate.askedNanos().isPresent()",
                    "false",
                    "aHealedCellWaitsForItsPredecessor"),
            of(
                    "S-D3 the wait ignores the lag",
                    "NodeHistory",
                    "sinceNanos + lag + youthNanos",
                    "sinceNanos + youthNanos",
                    "aHolderThatCannotProbeLosesItsLease"),
            of(
                    "S-D3 the wait ends after maxTtl",
                    "TakeoverRule",
                    "end = Validity.later(end, predecessorEnd);",
                    "",
                    "aHolderThatCannotProbeLosesItsLease"));

    /** Rules of the Jedis module, left out of its model. They show that a rule is needed, not that the module obeys it. */
    static final List<Mutation> IN_THE_MODEL = List.of(
            new Mutation(
                    "S-N5 short keys are not padded",
                    "ModelCall",
                    " + padMillis",
                    "",
                    "MixedTtlScheduleTest#aShortLeaseSurvivesAToleratedClockStep"),
            of(
                    "S-M1 one witness suffices",
                    "ModelWitnessRoute",
                    "agreeing > witnesses.size() / 2",
                    "true",
                    "oneLateWitnessGivesNoMandate"),
            of(
                    "S-M1 the mandate dates from the answer",
                    "ModelWitnessRoute",
                    "follow(named, startNanos)",
                    "follow(named, clock.nanos())",
                    "slowAnswersGiveAnOldMandate"),
            of("S-M3 no epoch in the incarnation", "ModelMarker", "epoch == 0", "true", "aMasterThatIsNamedAgainIsNew"),
            of(
                    "S-M3 an expired mandate writes the marker",
                    "ModelWitnessRoute",
                    "clock.nanos() - askedNanos < maxTtlNanos",
                    "true",
                    "aLateAnnouncementGivesNoMandate"),
            of(
                    "S-M5 a restarted Sentinel counts at once",
                    "ModelWitness",
                    "hasRecovered() ? named : null",
                    "named",
                    "aRestartedSentinelNeedsHellos"),
            of(
                    "S-M5 no quarantine",
                    "ModelWitness",
                    "time.nanos() >= quarantineEnd",
                    "true",
                    "aRestartedSentinelOutwaitsItsOldAnswers"),
            of(
                    "S-M6 later clients list other Sentinels",
                    "ModelGroup",
                    "this, listed(), link",
                    "this, time.nanos() == 0 ? listed() : witnesses.subList(2, 5), link",
                    "unlistedSentinelsGiveNoMandate"),
            of(
                    "S-M7 +switch-master is a mandate",
                    "ModelWitnessRoute",
                    "() -> ask()",
                    "() -> follow(announced, clock.nanos())",
                    "aLateAnnouncementGivesNoMandate"),
            of(
                    "S-M8 silent witnesses confirm the master",
                    "ModelWitnessRoute",
                    "return mandate;",
                    "return Mandate.PERMANENT;",
                    "aLeaseEndsWithItsMandate"),
            of(
                    "S-K1 all cells on one shard",
                    "FailoverScene",
                    "List.of(group(node))",
                    "groups",
                    "shardsFailOverInTurnWithoutALoss"),
            of(
                    "S-K2 MOVED is a mandate",
                    "ModelWitnessRoute",
                    "ModelServer.MOVED)) {",
                    "ModelServer.MOVED)) { follow(group.master(), clock.nanos());",
                    "movedGivesNoMandate"),
            of(
                    "S-K3 ASK is followed",
                    "ModelWitnessRoute",
                    "redirected(String code) {",
                    "redirected(String code) { link.connect(group.standby());",
                    "askIsNotFollowed"),
            of(
                    "S-D1 the client stays with a replica",
                    "ModelAddressRoute",
                    "redirected(String code) {",
                    "redirected(String code) { if (false)",
                    "aReplicaIsLeftAtOnce"),
            of(
                    "S-D2 the client stays with the old server",
                    "ModelAddressRoute",
                    "found != link.server()",
                    "false",
                    "aHolderFollowsAStaleAddressInTime"),
            of(
                    "S-D2 votes count without a probe",
                    "ModelAddressRoute",
                    "clock.nanos() - probedNanos > maxTtlNanos",
                    "false",
                    "aHolderThatCannotProbeLosesItsLease"));

    private FailoverMutants() {}

    private static Mutation of(String name, String type, String before, String after, String schedule) {
        return new Mutation(name, type, before, after, "FailoverTest#" + schedule);
    }
}
