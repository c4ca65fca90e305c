// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.mutation;

/** Deliberate bugs in the engine and in the model of its scripts. */
@SuppressWarnings("ImmutableEnumChecker") // a record of strings
enum Mutant {
    TOKEN_REUSED(
            "NodeGroup",
            "return TokenGenerator.next(random);",
            "return new Token(String.format(\"%032x\", hashCode()));",
            "CLASSIC"),
    QUORUM_OF_HALF("Quorum", "return list.length / 2 + 1;", "return Math.max(1, list.length / 2);", "CLASSIC"),
    NEW_LIST_ALONE_DECIDES(
            "Quorum",
            "for (int[] list : members) {",
            "for (int[] list : new int[][] {members[0]}) {",
            "RollingChangeTest#nobodyHoldsTwiceWhileANodeIsReplaced"),
    DRIFT_IGNORED("LeaseValidity", "ttl.minus(drift).toNanos()", "ttl.toNanos()", "CLASSIC"),
    VALIDITY_FROM_THE_REPLY(
            "ExtensionRound", "limit(deadline,", "limit(lease.startExtension(lease.validity()),", "CLASSIC"),
    SHORTER_TTL_COUNTS_WHEN_ANSWERED(
            "LeaseState", "moveDeadline(reachable);", "", "LeaseTest#aShorterTtlTakesEffectAtOnce"),
    LATE_SUCCESS_REVIVES("ExtensionRound", "phase = lease.phase();", "phase = lease.lastPhase();", "CLASSIC"),
    RELEASE_STOPS_AT_A_QUORUM(
            "Releaser",
            "if (!keysOnNodes.wasIssued(node)) {",
            "if (!keysOnNodes.wasIssued(node) || node >= nodes.size() / 2 + 1) {",
            "QuorumTest#nodesThatFellSilentAreReleasedToo"),
    NO_WAIT("TakeoverRule", "if (quorum.isReachedBy(clean(grants)) ||", "if (waitNanos > 0 ||", "GUARDED"),
    WAIT_ENDED_EARLY(
            "TakeoverRule",
            "long end = lastGrantNanos + waitNanos;",
            "long end = lastGrantNanos + waitNanos / 2;",
            "STRICT"),
    NO_CONFIRMING_ROUND(
            "TakeoverWait",
            "lease.mint()",
            "CompletableFuture.completedFuture(Optional.of(List.of(1L)))",
            "TakeoverTest#theTokenIsMintedAfterTheWait"),
    WAIT_RETRIES_FOR_EVER(
            "TakeoverWait",
            "> trust.rule().waitNanos()",
            "> Long.MAX_VALUE",
            "StuckTakeoverTest#waitThatCannotMintStartsOver"),
    PROCESSES_START_RIGHT_AFTER_A_STEP(
            "ClockSteps", "quietUntil = Math.max(quietUntil, at + windowNanos + reachNanos);", "", "GUARDED"),
    VANISHED_KEYS_IGNORED(
            "NodeHistory",
            "if (shown.vanished() && !listsAllHolders(shown)) {",
            "if (false) {",
            "WaitLengthTest#vanishedKeyDelaysOtherNamesForTheRestOfTheLongestHold"),
    VANISHED_KEYS_FORGOTTEN_BY_RELEASE(
            "ModelScript",
            "new ModelStore.Meta(meta.counter(), \"\", 0, meta.vanishedMillis())",
            "new ModelStore.Meta(meta.counter(), \"\", 0, 0)",
            "GUARDED"),
    NEW_DATA_TAKEN_FOR_OLD("NodeHistory", "afterNewData = newDataWaitNanos < 0", "afterNewData = true", "GUARDED"),
    REWOUND_GRANTS_COUNT(
            "LeaseKeysOnNodes",
            "if (!DataSetComparison.isContinuedBy(incarnations[node], incarnation)) {",
            "if (incarnations.length == 0) {",
            "LeaseKeysOnNodesTest#aNodeThatCameBackWithOldKeysIsHealed"),
    HEALED_NODES_VOTE_AT_ONCE(
            "LeaseKeysOnNodes",
            "            provisional.set(node);",
            "            full.set(node);",
            "LeaseKeysOnNodesTest#aHealedNodeCountsOnlyAfterALaterRound"),
    GIVER_GOES_ON_HOLDING(
            "HeldLease",
            "state.end(LossReasons.HANDED_OVER);\n        if (!LossReasons.HANDED_OVER.equals(state.loss()))",
            "if (state.hasEnded())",
            "CLASSIC"),
    ADOPTER_KEEPS_THE_GIVERS_FENCING_TOKEN(
            "AdoptRound",
            "grants::hold",
            "own -> grants.hold(handover.resources().stream().map(HandoverTicket.Held::fence).toList())",
            "CLASSIC"),
    ADOPTED_FROM_OTHER_DATA(
            "AdoptRound",
            "return Votes.ifKept(vote, giversPartOn(node)",
            "return Votes.ifKept(vote, nodes.size() > 0 || giversPartOn(node)",
            "AdoptRoundTest#aKeyFromAnOldSnapshotDoesNotCount"),
    LOWEST_COUNTER_IS_THE_TOKEN(
            "FencingAgreement",
            "Math.max(one.get(i), other.get(i))",
            "Math.min(one.get(i), other.get(i))",
            "FencingTest#unequalCountersAreRaisedBeforeTheLeaseIsHeld"),
    UNEQUAL_COUNTERS_NOT_RAISED(
            "FencingRound",
            "if (quorum.isReachedBy(fence.settled())) {",
            "if (nodes.size() > 0) {",
            "FencingTest#unequalCountersAreRaisedBeforeTheLeaseIsHeld"),
    EVERY_EXTENSION_IS_A_RENEWAL(
            "LeaseKeysOnNodes",
            "return raised.get(node) && raisedTo.equals(fences);",
            "return true;",
            "FencingTest#theFirstExtensionThatReachesANodeRaisesItsCounter"),
    ANY_WALL_CLOCK_BELIEVED("ModelScript", "Math.min(proposal, (now + slack) * 1024 + 1023)", "proposal", "STRICT"),
    TWO_REASONS_FOR_ONE_END(
            "LeaseState",
            "!phase.compareAndSet(from, to)",
            "phase.getAndSet(to) == null",
            "InterleavingTest#aReleaseAndAnExpiryAgreeOnOneReason"),
    TWO_THREADS_IN_ONE_SERIAL(
            "InlineSerialExecutor",
            "if (waiting.getAndIncrement() == 0) {",
            "boolean idle = waiting.get() == 0;\n        waiting.incrementAndGet();\n        if (idle) {",
            "InterleavingTest#serialTasksAllRunAndNeverOverlap"),
    HANDED_OVER_THOUGH_RELEASED(
            "HeldLease",
            "!LossReasons.HANDED_OVER.equals(state.loss())",
            "!state.hasEnded()",
            "InterleavingTest#aGiverDoesNotReleaseAHandedOverLease"),
    NODES_THAT_DID_NOT_COUNT_FOR_THE_GIVER_COUNT(
            "AdoptRound", "        granted.and(countedForGiver);\n", "", "AdoptRoundTest#aProvisionalNodeDoesNotCount"),
    OUTDATED_HEAL_COUNTS(
            "LeaseKeysOnNodes",
            " && current(node).contains(under)",
            "",
            "LeaseKeysOnNodesTest#anOutdatedHealDoesNotCount"),
    HEALED_AFTER_THE_END("Healer", "|| !lease.isValid()", "", "CommandsAfterReleaseTest#nothingIsSentAfterAHandover"),
    EARLY_TIMER_ENDS_THE_WAIT(
            "TakeoverWait",
            "if (leftNanos() > 0) {",
            "if (timedOut) {",
            "AcquireAttemptTest#aTimerThatFiresEarlyEndsNoWait"),
    UNCOUNTED_NODES_RAISED_AFTER_THE_WAIT(
            "HeldLease", "counted.get(node)", "node >= 0", "AcquireAttemptTest#onlyCountedNodesAreRaisedAfterTheWait"),
    TOO_LATE_AFTER_THE_RAISE(
            "GrantedNodes",
            "fences) { if (isTooLate() ||",
            "fences) { if (held ||",
            "AcquireAttemptTest#aPauseDuringTheRaiseFailsTheAttempt"),
    LAST_SECOND_OF_A_VANISHED_KEY_IGNORED(
            "ModelScript",
            "end > now + CACHED_CLOCK_MILLIS &&",
            "end > now + 1_000 &&",
            "AcquireAttemptTest#aKeyThatVanishedShortlyBeforeItsEndIsWaitedFor"),
    FORCE_REMOVES_A_LATER_HOLDER("ModelScript", "(command.tokens().isEmpty() ||", "(true ||", "GUARDED"),
    FORCE_LEAVES_NO_EVIDENCE(
            "ModelScript", "meta.member(), meta.endMillis(), gone)", "meta.member(), 0, 0)", "GUARDED"),
    LATE_EXTENSION_SHORTENS_THE_KEY(
            "ModelScript", "ttlMillis(), kept)", "ttlMillis(), 0)", "LateCommandTest#aLateExtensionShortensNoKey"),
    WRONG_CLOCKS_COUNT(
            "NodeClocks",
            "return offMillis > slack ||",
            "return slack < 0 ||",
            "WrongClockTest#tokensGrowAfterAWrongClockAndADataLoss"),
    EARLY_TIMER_ENDS_AN_ACQUISITION(
            "AcquireLoop", "if (isEarly) {", "if (attempts < 0) {", "EarlyTimersTest#aWaiterUsesItsWholeTimeout"),
    PASSED_TOKENS_ARE_NOT_RESERVED(
            "KeyPassing",
            "new FencingAgreement(top, new BitSet())",
            "new FencingAgreement(top, full)",
            "KeyPassingTest#theNextMemberGetsAHigherTokenWhateverTheClockDoes(1, false)"),
    PASSED_KEY_GETS_A_NEW_DEADLINE(
            "KeyPassing",
            "lease.validity(), lease.deadline()",
            "lease.validity(), lease.validity().deadline(nodes.timers().now())",
            "KeyPassingTest#theNextLeaseKeepsTheDeadline(1, false)"),
    PASSED_KEY_FORGETS_THE_COUNTERS(
            "LeaseState",
            "counters = onNodes;",
            "counters = minted;",
            "KeyPassingTest#theNextLeaseGoesOnAfterADoubt(3, false)"),
    LOST_KEY_IS_PASSED(
            "LeaseState",
            "return LossReasons.RELEASED.equals(loss()) && lastTry == null",
            "return lastTry == null",
            "KeyPassingTest#anAbandonedKeyIsNotPassed(1, false)"),
    EXTENDED_KEY_IS_PASSED("LeaseState", "&& lastTry == null", "", "KeyPassingTest#anExtendedKeyIsNotPassed(3, false)"),
    FREED_KEY_IS_PASSED("KeyPassing", "spareTokens == 0 || ", "", "KeyPassingTest#aFreedKeyIsNotPassed"),
    KEY_IS_PASSED_AFTER_A_MOVE(
            "KeyPassing",
            "!next.begin(lease.deadline(), false, top)",
            "false",
            "KeyPassingTest#noKeyIsPassedAfterAMoveToNewData"),
    STREAK_NEVER_ENDS(
            "Streak",
            "start + length(heard)",
            "start + 1_000 * length(heard)",
            "StreakTest#aLoneCallerWaitsForOneStreak(1, 0)"),
    STREAK_YIELDS_ONLY_ONCE(
            "MemberRotation",
            "isPatient && turnsAhead() > 0",
            "isPatient && releases < 2",
            "StreakTest#aFarMemberDoesNotStarve(1, 3, 2, 100, 180)"),
    STREAK_USES_UP_COUNTED_ATTEMPTS(
            "AcquireLoop",
            "pause + Streak.LONGEST_NANOS",
            "pause",
            "StreakTest#aCallerWithFewAttemptsGetsIn(1, 1, 90)"),
    LAST_IN_LINE_ENDS_THE_STREAK(
            "AcquireLoop",
            "own.queue().stayUntilNext(request.resources(), leave)",
            "false",
            "HotKeyTest#twoCallersKeepPassingTheKey"),
    NEXT_IN_LINE_COMES_TOO_LATE(
            "AcquireLoop", "} else { leaveLine(); }", "}", "StreakTest#aHolderThatReleasesAtOnceIsFollowedToo"),
    CALLBACK_WITHOUT_A_THREAD_DROPPED(
            "ListenerQueue",
            "timers.after(RETRY_NANOS, this::submit);",
            "",
            "FailingThreadsTest#aLossIsReportedOnceThreadsReturn"),
    LISTENER_ADDED_AT_THE_END_FORGOTTEN(
            "LeaseState", "runEndActions(); //", "//", "InterleavingTest#anExpiryIsFinalAndReportedOnce");

    private final Mutation mutation;

    Mutant(String type, String before, String after, String detectedBy) {
        mutation = new Mutation(name(), type, before, after, detectedBy);
    }

    Mutation mutation() {
        return mutation;
    }
}
