// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.simulation;

import io.camelredlock.core.mutation.Mutation;
import java.util.List;

/** Each rule of the ledger, broken once. {@code ModelAgainstRedisIT} has the mutants of the scripts. */
final class LedgerMutants {

    static final List<Mutation> ALL = List.of(
            new Mutation(
                    "S-G1 minting ignores the floor",
                    "ModelScript",
                    "Math.max(before, floor(index))",
                    "before",
                    "LedgerScheduleTest#tokenRisesAfterTheHashHasExpiredAndTheClockWasSetBack"),
            new Mutation(
                    "S-G2 an unreleased end expires soon",
                    "ModelScript",
                    "mayExpire && meta.vanishedMillis() == 0",
                    "mayExpire",
                    "LedgerScheduleTest#hashOfAnUnreleasedGrantOutlastsAClockStep"),
            new Mutation(
                    "S-G2 a grant keeps the short life",
                    "ModelStore",
                    "metaEnds.put(resource, untilMillis);",
                    "metaEnds.merge(resource, untilMillis, Math::min);",
                    "LedgerScheduleTest#grantGivesTheHashItsLongLifeAgain"),
            new Mutation(
                    "S-G3 no node is sealed",
                    "EvictionCheck",
                    "needsCounters() && evicted > 0",
                    "false",
                    "LedgerScheduleTest#onlyTheFirstEvictionCostsAWait"),
            new Mutation(
                    "S-G3 an earlier release leaves the seal",
                    "ModelScript",
                    "store.ledger().breakSeal();",
                    "",
                    "LedgerScheduleTest#grantOfAnEarlierReleaseBreaksTheSeal"),
            new Mutation(
                    "S-G3 the seal outlasts the ledger",
                    "ModelLedger",
                    "ends.clear(); breakSeal();",
                    "ends.clear();",
                    "LedgerScheduleTest#evictedLedgerBreaksTheSeal"),
            new Mutation(
                    "S-G3 a seal stays in the future",
                    "ModelLedger",
                    "|| sinceMillis > now",
                    "",
                    "LedgerScheduleTest#sealFromTheFutureCostsOneWait"),
            new Mutation(
                    "S-G4 extensions are not listed",
                    "ModelScript",
                    "ledger.sinceMillis() != 0",
                    "absent && ledger.sinceMillis() != 0",
                    "LedgerScheduleTest#evictedLockIsOutwaitedUntilTheEndOfItsLastRenewal"),
            new Mutation(
                    "S-G4 a name has one entry",
                    "ModelLedger",
                    "ends.remove(new Grant(resource, token));",
                    "ends.keySet().removeIf(grant -> grant.resource().equals(resource));",
                    "LedgerScheduleTest#waiterThatGivesUpLeavesTheHoldersEntry"),
            new Mutation(
                    "S-G4 a forced release removes the entry",
                    "ModelScript",
                    "store.force(resource, own.token());",
                    "ledger.unlist(resource, own.token());",
                    "LedgerScheduleTest#forcedReleaseLeavesTheEntry"),
            new Mutation(
                    "S-G5 nothing is restored",
                    "ModelScript",
                    "restored.put(resource, listed);",
                    "",
                    "LedgerScheduleTest#evictedLockIsOutwaitedUntilTheEndOfItsLastRenewal"),
            new Mutation(
                    "S-G6 sweeping is silent",
                    "ModelLedger",
                    "if (latest > 0) {",
                    "if (false) {",
                    "LedgerScheduleTest#holderThatAClockStepHasSweptIsOutwaited"),
            new Mutation(
                    "S-G7 a seal covers earlier grants",
                    "Evidence",
                    "Math.min(evictedMillis, listedSinceMillis)",
                    "1",
                    "LedgerScheduleTest#grantFromBeforeTheSealIsOutwaited"),
            new Mutation(
                    "S-G7 an evicted lock delays all names",
                    "NodeHistory",
                    "&& !listsAllHolders(shown)",
                    "",
                    "LedgerScheduleTest#evictedLockDelaysNoOtherName"),
            new Mutation(
                    "S-G7 the ledger covers the roll",
                    "NodeHistory",
                    "? evictedMillis : shown.evictedMillis()",
                    "? evictedMillis : shown.unlistedEvictionMillis()",
                    "LedgerScheduleTest#sealDoesNotVouchForTheRoll"));

    private LedgerMutants() {}
}
