// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.mutation;

import java.util.List;

/** The rules of doubt that need no roll call, each broken once (S-J0 to S-J3). */
final class DoubtMutants {

    static final List<Mutation> ALL = List.of(
            new Mutation(
                    "S-J0 a getter leaves a doubt alone",
                    "HeldLease",
                    "return state.endDoubt();",
                    "return state.isValid();",
                    "GUARDED:absences"),
            new Mutation(
                    "S-J0 work with a listener is in doubt",
                    "HeldLease",
                    "state.doubtRule().noteListener();",
                    "",
                    "GUARDED:absences"),
            new Mutation(
                    "S-J0 a lease in strict is in doubt",
                    "NodeGroup",
                    "&& !options.takeover().alwaysWaits()",
                    "",
                    "STRICT:absences"),
            new Mutation(
                    "S-J0 a doubt has no limit",
                    "DoubtRule",
                    "overdueNanos < LONGEST.toNanos()",
                    "true",
                    "DoubtTest#aDoubtEndsAfterThirtySecondsInAClaim"),
            new Mutation(
                    "S-J0 a failed extension leaves a doubt alone",
                    "Extender",
                    "&& !lease.endDoubt()",
                    "&& false",
                    "DoubtTest#aFailedExtensionByTheHolderEndsTheDoubt"),
            new Mutation(
                    "S-J1 an attempt begins without minting",
                    "AcquireAttempt",
                    "grants.followsUnreleased() ?",
                    "false ?",
                    "GUARDED:absences"),
            new Mutation(
                    "S-J2 random schedules take any counter for a proof",
                    "ModelScript",
                    "counter(index) == fence(index)",
                    "true",
                    "GUARDED:absences"),
            new Mutation(
                    "S-J2 a lease in doubt only extends",
                    "ExtensionRound",
                    "? Verb.RESUME :",
                    "? Verb.EXTEND :",
                    "DoubtTest#workGoesOnWithItsFencingTokenAlthoughARivalWaits(1)"),
            new Mutation(
                    "S-J3 no release is late",
                    "Releaser",
                    "late.add(lease);",
                    "",
                    "LateReleaseTest#theNextHolderBeginsSoonAfterTheOutage(1, 15)"),
            new Mutation(
                    "S-J3 a late release is not repeated",
                    "LateReleases",
                    "due.forEach(this::send);",
                    "",
                    "LateReleaseTest#theNextHolderBeginsSoonAfterTheOutage(3, 15)"),
            new Mutation(
                    "S-J3 a leader releases no ended term",
                    "HeldLease",
                    "state.isTerm() && !isGivenUp",
                    "false",
                    "LateReleaseTest#aLeaderLeadsAgainSoonButNotBesideItsOwnWork(false)"));

    private DoubtMutants() {}
}
