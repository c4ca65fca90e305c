// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.entries;

import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.component.entries.Leaving.Kin;
import io.camelredlock.component.entries.Leaving.Wait;
import io.camelredlock.core.LockTakenException;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** One cell of the referee's matrix. */
record EntryCase(Holding holding, Leaving leaving, Entering entering) {

    static List<EntryCase> all() {
        return Stream.of(Holding.values())
                .flatMap(holding -> Leaving.available().stream()
                        .flatMap(leaving -> Stream.of(Entering.values())
                                .map(entering -> new EntryCase(holding, leaving, entering))))
                .filter(EntryCase::exists)
                .toList();
    }

    private boolean exists() {
        if (holding.isOfThread() && holding.isInCallersTransaction()) {
            return entering == Entering.UNASKED_FIRST; // The transaction changes only when the lock ends.
        }
        if (entering == Entering.UNASKED_LAST) {
            // Other work is not protected after its holder has ended.
            return holding.name().contains("STEP")
                    && leaving.name()
                            .matches(
                                    "SEDA|SEDA_TWICE|SEDA_FROM_SHARED_PARTS|SEDA_TO_SEDA|SEDA_FROM_ON_EXCEPTION|TEMPLATE_QUEUES_EXCHANGE|RESEQUENCE");
        }
        if (leaving == Leaving.AGGREGATE_IN_CALLER && !entering.isCall()) {
            return false; // The holder goes on as soon as a step frees its thread, which makes this AGGREGATE_BY_SIZE.
        }
        if (holding == Holding.POLICY_IN_TRANSACTED) {
            // Camel runs these on the thread of the transaction, one after the other, so nobody is late or beside the
            // holder.
            return !leaving.name().matches("LATE.*(SPLIT|MULTICAST|RECIPIENTS)|AGGREGATE_IN_CALLER");
        }
        return true;
    }

    /** How many entrants the manual lets in. */
    int entries() {
        // The first copy keeps the lock that it has taken until the shared unit of work ends, and the second cannot see
        // it.
        boolean onlyFirst = holding == Holding.KEPT
                && entering == Entering.STEP
                && leaving.name().matches("TOPIC|SHARED_RECIPIENTS|TEMPLATE_SENDS_COPIES");
        return entering.asks() && isKeptOut() ? 0 : onlyFirst ? 1 : leaving.entrants;
    }

    /** Whether the manual says that the entrant waits in vain or is refused: the table "Who enters a held lock". */
    private boolean isKeptOut() {
        if (holding == Holding.TOKEN) {
            return leaving.kin == Kin.STRANGER;
        }
        if (!leaving.isAwaited()) {
            return false;
        }
        if (holding.isOfThread()) {
            return !entering.isCall() || leaving.wait != Wait.ON_SAME_THREAD;
        }
        if (holding == Holding.KEPT) {
            return leaving.wait != Wait.ON_SAME_THREAD;
        }
        return switch (leaving.kin) {
            case OWN_UNIT -> false;
            case CHILD -> !entering.isCall() && holding != Holding.MANUAL;
            case DISTANT -> holding != Holding.MANUAL;
            case STRANGER -> true;
        };
    }

    /** Whether this is the exception with which the manual keeps the entrant out. */
    boolean isRefusal(Exception thrown) {
        if (isSeenByTransaction()) {
            return thrown instanceof IllegalArgumentException
                    && thrown.toString().contains("a transaction keeps");
        }
        return switch (entering) {
            case STEP, POLICY ->
                failsAtOnce()
                        ? thrown instanceof IllegalArgumentException
                                && thrown.toString().contains("waits for this copy")
                        : thrown instanceof LockNotAcquiredException;
            case USE, LOCK -> thrown instanceof TimeoutException;
            case METHOD -> thrown instanceof LockTakenException;
            case UNASKED_FIRST, UNASKED_LAST -> false;
        };
    }

    /** Whether the transaction that keeps the lock knows that it waits for the entrant's thread. */
    private boolean isSeenByTransaction() {
        return holding == Holding.KEPT
                && leaving.wait == Wait.ON_OTHER_THREAD
                && leaving.kin != Kin.STRANGER
                && leaving != Leaving.TEMPLATE_AWAITS_COPIES;
    }

    private boolean failsAtOnce() {
        return leaving.kin == Kin.CHILD && !holding.isOfThread();
    }

    @Override
    public String toString() {
        return holding + "-" + leaving + "-" + entering;
    }
}
