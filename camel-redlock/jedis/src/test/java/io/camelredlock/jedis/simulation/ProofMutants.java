// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.simulation;

import io.camelredlock.core.mutation.Mutation;
import java.util.List;

/** Each rule by which a lease proves that nobody has overtaken it, broken once (S-J1 to S-J10). */
final class ProofMutants {

    static final List<Mutation> ALL = List.of(
            new Mutation(
                    "S-J1 a waiter mints at once",
                    "acquire.lua",
                    "followsUnreleased and metas[j].counter or",
                    "",
                    "ProofRulesTest#holderTakesItsKeyBackFromAnAttemptThatHasNotMinted(true)"),
            new Mutation(
                    "S-J1 a second waiter mints at once",
                    "acquire.lua",
                    "metas[j].unreleasedEnd > 0 or",
                    "",
                    "ProofRulesTest#secondAttemptLeavesTheCounterAloneToo(true)"),
            new Mutation(
                    "S-J1 classic does not mint",
                    "acquire.lua",
                    "= markerKey and (",
                    "= (",
                    "ProofRulesTest#classicMintsAtOnce(true)"),
            new Mutation(
                    "S-J2 a free key is a proof",
                    "resume.lua",
                    "meta.counter == fenceOf(j)",
                    "(not owners[j] or meta.counter == fenceOf(j))",
                    "ProofRulesTest#freeKeyAfterALaterLeaseIsNoProof(true)"),
            new Mutation(
                    "S-J2 a lower counter is a proof",
                    "resume.lua",
                    "meta.counter == fenceOf(j)",
                    "(meta.counter or 0) + 0 <= fenceOf(j) + 0",
                    "ProofRulesTest#lowerCounterIsNoProofAndStaysLower(true)"),
            new Mutation(
                    "S-J2 a refusal raises the counter",
                    "resume.lua",
                    "return refuseUnlessOwner(tokenAt)",
                    "call('HSET', metaKey(j), COUNTER, raisedCounter(j, fenceOf(j))) return refuseUnlessOwner(tokenAt)",
                    "ProofRulesTest#lowerCounterIsNoProofAndStaysLower(true)"),
            new Mutation(
                    "S-J2 a released lease resumes",
                    "resume.lua",
                    "and isUnreleased",
                    "",
                    "ProofRulesTest#lateResumeBlocksNoReleasedName(true)"),
            new Mutation(
                    "S-J2 a removed lease resumes",
                    "lease.lua",
                    "and call('HMGET', metaKey(j), FORCED_TOKEN)[1] ~= token",
                    "",
                    "ProofRulesTest#grantThatAnOperatorHasRemovedStaysRemoved(true)"),
            new Mutation(
                    "S-J3 a late release ends an abandoned claim",
                    "Releaser",
                    "&& !lease.copies().hasLeftClaim()",
                    "",
                    "ClaimRulesTest#abandonedClaimIsLeftToExpire"),
            new Mutation(
                    "S-J10 any token releases an expired grant",
                    "expired.lua",
                    "not isOurToken(token)",
                    "not token",
                    "ReceiptRulesTest#refusedAttemptDoesNotReleaseTheHolder(true)"),
            new Mutation(
                    "S-J10 a receipt outlasts a later lease",
                    "expired.lua",
                    "counter .. (unreleasedEnd",
                    "string.sub(receipt, 1, #counter) .. (unreleasedEnd",
                    "ReceiptRulesTest#laterLeaseKeepsItsKey(true)"),
            new Mutation(
                    "S-J10 a receipt clears any end",
                    "expired.lua",
                    "(unreleasedEnd or string.format('%.0f', grantEnd))",
                    "string.sub(receipt, #counter + 1, -33)",
                    "ReceiptRulesTest#claimThatHasRunOutStaysOnRecord(true)"),
            new Mutation(
                    "S-J10 a receipt ends a claim",
                    "expired.lua",
                    "or fields[5]",
                    "",
                    "ReceiptRulesTest#claimKeepsItsKey(true)"),
            new Mutation(
                    "S-J10 several nodes leave receipts",
                    "acquire.lua",
                    "if onlyMarker == '' then",
                    "if false then",
                    "ReceiptRulesTest#memberWithoutRollCallLeavesNoReceipt(true, 1)"),
            new Mutation(
                    "S-J4 no lease reclaims",
                    "LeaseAdmission",
                    "return canReclaim && begun",
                    "return false && begun",
                    "ReclaimScheduleTest#workInDoubtGoesOnBesideAWaiter(flush)"),
            new Mutation(
                    "S-J4 a lease in doubt blocks no signature",
                    "LeasesOnRoll",
                    "unmoved.stream().allMatch(entry -> isPast(entry.movableUntil))",
                    "unmoved.stream().allMatch(entry -> isPast(entry.deadline))",
                    "ReclaimScheduleTest#memberSignsOnlyAfterItsLeaseInDoubtHasReclaimed"),
            new Mutation(
                    "S-J4 a reclaim moves the deadline",
                    "LeaseAdmission",
                    "signIfReady.run(); return undecided(vote);",
                    "signIfReady.run(); return vote;",
                    "ReclaimScheduleTest#overtakerDoesNotSign"),
            new Mutation(
                    "S-J4 a lease may move at any time",
                    "LeasesOnRoll",
                    "isHome(entry, data) || mayMoveTo(entry, data)",
                    "true",
                    "ReclaimScheduleTest#leaseCannotMoveAfterItsLine"),
            new Mutation(
                    "S-J4 a call after the deadline forfeits nothing",
                    "RollCall",
                    "leases.readRollOf(seat.data());",
                    "",
                    "ReclaimScheduleTest#callAfterTheDeadlineForfeitsTheRightToMove"),
            new Mutation(
                    "S-J4 an attempt mints on data that its member does not know",
                    "acquire.lua",
                    "onlyMarker ~= marker",
                    "false",
                    "ReclaimScheduleTest#anAttemptThatMeetsAFlushFirstCostsNoWork"),
            new Mutation(
                    "S-J4 a late reclaim follows a later lease",
                    "reclaim.lua",
                    "lead >= (owners[j] and 1 or 0)",
                    "(lead >= 1 or not owners[j])",
                    "ReclaimScheduleTest#lateReclaimIsNoProof"),
            new Mutation(
                    "S-J4 a reclaim takes the key of a waiter",
                    "reclaim.lua",
                    "(owners[j] and 1 or 0)",
                    "0",
                    "ProofRulesTest#reclaimTakesOnlyTheKeyOfAnEarlierLease(true)"),
            new Mutation(
                    "S-J4 the key of an earlier lease stays",
                    "reclaim.lua",
                    "(owners[j] and 1 or 0)",
                    "(owners[j] and math.huge or 0)",
                    "ReclaimScheduleTest#keyOfAnEarlierLeaseCostsNoWork"),
            new Mutation(
                    "S-J4 an attempt mints on new data",
                    "acquire.lua",
                    "onlyMarker ~= marker",
                    "false",
                    "RollCallTest#attemptThatMeetsAFlushCostsTheHolderNothing(true)"),
            new Mutation(
                    "S-J5 an overtaker signs",
                    "LeasesOnRoll",
                    "!isOvertaker() && unmoved",
                    "unmoved",
                    "ReclaimScheduleTest#overtakerDoesNotSign"),
            new Mutation(
                    "S-J5 an overtaker removes its line",
                    "LeasesOnRoll",
                    "!isOvertaker() && entries.stream().allMatch(entry -> entry.hasEnded)",
                    "true",
                    "ReclaimScheduleTest#overtakerThatStopsLeavesItsLine"),
            new Mutation(
                    "S-J5 an overtaker never signs again",
                    "LeasesOnRoll",
                    "&& !isPast(overtakerUntil)",
                    "",
                    "ReclaimScheduleTest#overtakerSignsAgainAfterTheLongestHold"),
            new Mutation(
                    "S-J5 a new leader is an overtaker",
                    "GrantedNodes",
                    "&& lease.space() != Resource.Space.LEADERSHIP",
                    "",
                    "KeptTermTest#successorOfADeadLeaderKeepsItsTermThroughARestart"),
            new Mutation(
                    "S-J6 a member signs on any promoted server",
                    "RollCall",
                    "isUnguarded(check, shown) ?",
                    "false ?",
                    "StaleAddressTest#nobodySignsOnAReplicaThatItsMasterDidNotShow"),
            new Mutation(
                    "S-J6 a member forgets the replicas that it has seen",
                    "RollCall",
                    "online >= mostReplicas ||",
                    "true ||",
                    "StaleAddressTest#memberRemembersTheReplicaOfAnEarlierMaster"),
            new Mutation(
                    "S-J7 the previous roll call is ours",
                    "PeerTakeoverModes",
                    "!word.equals(KEEPS_LINE)",
                    "!word.equals(KEEPS_LINE) && !word.equals(EARLIER_ROLL_CALL)",
                    "RollCallTest#wordOfThePreviousRollCallStopsTheSigning"),
            new Mutation(
                    "S-J7 a note is forgotten at once",
                    "PeerTakeoverModes",
                    "if (words.isEmpty()) {",
                    "obstacle = \"\"; if (words.isEmpty()) {",
                    "RollCallTest#noteThatHasGoneStillStopsTheSigning"),
            new Mutation(
                    "S-J8 no server is suspect",
                    "FallBack",
                    "check.suspectLag().isZero() ||",
                    "true ||",
                    "StaleAddressTest#serverThatLacksAReplicaAdmitsNoNewcomer(false)"),
            new Mutation(
                    "S-J8 one replica is enough",
                    "FallBack",
                    "check.replicas() >= recordedReplicas",
                    "check.replicas() > 0",
                    "StaleAddressTest#serverThatLacksAReplicaAdmitsNoNewcomer(true)"),
            new Mutation(
                    "S-J8 each process waits anew",
                    "FallBack",
                    "silences.lastAdmittedNanos()",
                    "OptionalLong.of(firstReplyNanos)",
                    "StaleAddressTest#waitOnASuspectServerDoesNotBeginAnewForEachProcess"),
            new Mutation(
                    "S-J9 an ended process is outwaited",
                    "FallBack",
                    "LocalProcesses::hasEnded",
                    "process -> false",
                    "StaleAddressTest#endedProcessDelaysNoNewcomer"),
            new Mutation(
                    "S-J9 a running process has ended",
                    "LocalProcesses",
                    "&& ProcessHandle.of(Long.parseLong(pid)).isEmpty()",
                    "",
                    "DeadMemberTest#proofThatNoFailOverHasHappenedAdmitsNobody"),
            new Mutation(
                    "S-J9 any machine is ours",
                    "LocalProcesses",
                    "process.startsWith(ours) ? process.substring(ours.length())",
                    "true ? process.substring(process.lastIndexOf('.') + 1)",
                    "StaleAddressTest#processOfAnotherMachineMayStillRun"),
            new Mutation(
                    "S-J9 an ended process needs no check",
                    "FallBack",
                    "time.notBehind() - holdNanos",
                    "time.notBehind() - 2 * holdNanos",
                    "StaleAddressTest#endedProcessSparesNoCheckOfTheMaster"),
            new Mutation(
                    "S-J9 an ended process shortens a suspicion",
                    "FallBack",
                    "silences.lastAdmittedNanos()",
                    "silences.lastLivingNanos()",
                    "StaleAddressTest#endedProcessShortensNoWaitOnASuspectServer"));

    private ProofMutants() {}
}
