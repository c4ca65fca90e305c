// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.simulation;

import io.camelredlock.core.mutation.Mutation;
import java.util.List;

/** Each rule of claims and the wait after a refusal, broken in the shipped scripts or classes. */
final class ClaimMutants {

    static final List<Mutation> ALL = List.of(
            new Mutation(
                    "S-X2 a claim leaves no field",
                    "claim.lua",
                    "call('HSET', metaKey(j), CLAIM, newEnd .. ' ' .. token .. ' ' .. member)",
                    "",
                    "ClaimRulesTest#waiterThatTookTheKeyFirstGetsNoLease"),
            new Mutation(
                    "S-X2 a field never ends",
                    "lease.lua",
                    "claimEnd + 0 <= now or",
                    "",
                    "ClaimRulesTest#claimWithoutAKeyRefusesAttemptsForOneTtl"),
            new Mutation(
                    "S-X2 a clock that is set back prolongs a field",
                    "lease.lua",
                    "or claimEnd - now > 2 * longestTtl",
                    "",
                    "ClaimRulesTest#clockThatIsSetBackProlongsNoClaim"),
            new Mutation(
                    "S-X3 a wait ends beside a claim",
                    "mint.lua",
                    "claimAgainst(commandArgument(tokenAt))",
                    "false",
                    "ClaimRulesTest#waiterThatTookTheKeyFirstGetsNoLease"),
            new Mutation(
                    "S-X3 an attempt ignores the field",
                    "acquire.lua",
                    "holder, holdersToken = claimAgainst(token)",
                    "",
                    "ClaimRulesTest#claimWithoutAKeyRefusesAttemptsForOneTtl"),
            new Mutation(
                    "S-X3 the fast path ignores the field",
                    "acquire.lua",
                    "fields[4] or fields[5]",
                    "fields[4]",
                    "ClaimRulesTest#claimWithoutAKeyRefusesAttemptsForOneTtl"),
            new Mutation(
                    "S-X4 the key keeps an heir out",
                    "acquire.lua",
                    "longestHolder(token, claimInheritedBy(token))",
                    "longestHolder(token)",
                    "ClaimRulesTest#heirPassesAndTheClaimOutlastsIt"),
            new Mutation(
                    "S-X4 the field keeps an heir out",
                    "lease.lua",
                    "claimToken ~= claimInheritedBy(token)",
                    "true",
                    "ClaimRulesTest#heirPassesAndTheClaimOutlastsIt"),
            new Mutation(
                    "S-X6 a release leaves the field",
                    "release.lua",
                    "call('HDEL', meta, CLAIM)",
                    "",
                    "ClaimRulesTest#releaseEndsAClaimWithoutAKey"),
            new Mutation(
                    "S-X6 a claim takes a freed key again",
                    "claim.lua",
                    "isAmongArguments(fields[1], tokensAt) or",
                    "",
                    "ClaimRulesTest#operatorFreesAClaim"),
            new Mutation(
                    "S-X6 an operator leaves the field",
                    "force.lua",
                    "call('HDEL', metaKey(j), CLAIM)",
                    "",
                    "ClaimRulesTest#operatorFreesAClaimWithoutAKey"),
            new Mutation(
                    "S-X6 a freed field is written again",
                    "force.lua",
                    "call('HSET', metaKey(j), SUCCESSOR, meta.counter or '0')",
                    "",
                    "ClaimRulesTest#operatorFreesAClaimWithoutAKey"),
            new Mutation(
                    "S-X6 a later holder leaves no trace",
                    "release.lua",
                    "call('HSET', meta, SUCCESSOR, counter)",
                    "",
                    "ClaimRulesTest#overtakenWorkClaimsNoMore(true)"),
            new Mutation(
                    "S-X7 the hash names a claiming leader",
                    "claim.lua",
                    "call('HSET', metaKey(j), HOLDER, '')",
                    "",
                    "ClaimRulesTest#nobodyLeadsBesideAStepUntilItsLimit"),
            new Mutation(
                    "S-X4 an heir gets an ordinary token",
                    "GrantedNodes",
                    "TokenGenerator.ofHeir(claim, random)",
                    "random",
                    "ClaimRulesTest#heirPassesAndTheClaimOutlastsIt"),
            new Mutation(
                    "S-X4 the release of an heir ends its claim",
                    "Releaser",
                    "&& claims.on(lease.request()).isEmpty()",
                    "",
                    "ClaimRulesTest#heirPassesAndTheClaimOutlastsIt"),
            new Mutation(
                    "S-X4 the first of two claims releases their token",
                    "LostLeaseClaim",
                    "mustExpire || isShared",
                    "mustExpire",
                    "ClaimRulesTest#lostHeirKeepsTheClaimThatItShares"),
            new Mutation(
                    "S-X5 only the nodes keep the own member out",
                    "GrantedNodes",
                    "return leases.keepsOut(request);",
                    "return false;",
                    "ClaimRulesTest#otherCallerOfTheMemberWaitsBeforeTheClaimArrives"),
            new Mutation(
                    "S-X6 a claim outlasts maxHold",
                    "LostLeaseClaim",
                    "bounds.holdLeftNanos().getAsLong()",
                    "Long.MAX_VALUE",
                    "ClaimRulesTest#claimExpiresAtMaxHold"),
            new Mutation(
                    "S-X6 an abandoned claim is released",
                    "LostLeaseClaim",
                    "mustExpire || isShared",
                    "isShared",
                    "ClaimRulesTest#abandonedClaimIsLeftToExpire"),
            new Mutation(
                    "S-X6 the release of a claim ends earlier terms",
                    "Releaser",
                    "&& !lease.copies().hasClaimed() && claims",
                    "&& claims",
                    "ClaimRulesTest#releaseOfAClaimKeepsTheUnreleasedEnd"),
            new Mutation(
                    "S-X7 a leader claims without a limit",
                    "LostLeaseClaim",
                    "- (nodes.timers().now() - lostNanos)",
                    "",
                    "ClaimRulesTest#nobodyLeadsBesideAStepUntilItsLimit"),
            new Mutation(
                    "S-X7 a follower names a claiming member",
                    "LeaderCache",
                    "&& !vote.answer().isClaim()",
                    "",
                    "ClaimRulesTest#nobodyLeadsBesideAStepUntilItsLimit"),
            new Mutation(
                    "S-T10 a refusal causes no wait",
                    "ClockHistory",
                    ".orWorse(afterRefusal)",
                    "",
                    "ClaimRulesTest#refusedRivalLeavesTheHolderTimeToReturn"),
            new Mutation(
                    "S-T10 a released name waits too",
                    "ClockHistory",
                    "if (endMillis == 0) { return GrantTrust.CLEAN;",
                    "if (endMillis == 0) { return afterRefusal.at(grant.sentNanos());",
                    "ClaimRulesTest#releasedNameDoesNotWaitAfterARefusal"));

    private ClaimMutants() {}
}
