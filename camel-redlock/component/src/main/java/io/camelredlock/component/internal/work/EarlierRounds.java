// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.work;

import io.camelredlock.component.internal.camel.ExchangeCopyKinds;
import io.camelredlock.component.internal.hold.HoldingExchange;
import io.camelredlock.component.internal.hold.RouteShapeWarnings;
import io.camelredlock.component.internal.hold.Use;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.camel.Exchange;

/**
 * Keeps a route that repeats a lock step and a send from collecting one lock for each repetition, or <i>round</i>. Each
 * send takes all locks of its sender along, so round 1,000 would otherwise queue an exchange with 1,000 locks.
 */
final class EarlierRounds {

    private static final int MANY = 100;

    private EarlierRounds() {}

    /**
     * Lets a loop, or a split that shares its unit of work, leave the locks that its earlier rounds have taken and
     * sent. A lock from before the loop stays, and so protects each round.
     *
     * <pre>
     * round 0   locks a, and sends a
     * round 1   locks b, leaves a to its queued exchange, and sends b
     * </pre>
     *
     * @param holder has the locks of all rounds, or those of one parallel part
     * @param senderId the id of the exchange or part that is sending now
     */
    static void leaveInLoop(HoldingExchange holder, String senderId, Exchange queued) {
        List<Use> all = holder.uses.all();
        if (!holder.isFinished() && all.stream().noneMatch(EarlierRounds::isNew)) {
            return; // This round has taken no lock, so it may rely on the last one.
        }
        for (Use use : all) {
            boolean isOwn = use.hold().site().exchangeId().equals(senderId);
            boolean isEarlier =
                    isOwn ? use.isOfOtherRound(queued) : ExchangeCopyKinds.isPart(queued) && isOfEndedPart(use, holder);
            if (isEarlier && use.isSender()) {
                use.giveUp();
                if (use.hold().isEnded()) {
                    holder.uses.remove(use);
                }
            }
        }
    }

    private static boolean isNew(Use use) {
        return use.hasAcquired()
                && use.followsSend()
                && !use.hasSent()
                && !use.hold().isManual();
    }

    /** A parallel part has a holder of its own. A sequential part stores its lock in that of the whole. */
    private static boolean isOfEndedPart(Use use, HoldingExchange holder) {
        boolean isOfParallelPart = holder.isFinished();
        boolean isOfSequentialPart = !use.hold().site().exchangeId().equals(holder.exchangeId());
        return use.hasAcquired() && (isOfParallelPart || isOfSequentialPart);
    }

    /**
     * Removes the lock of the previous round from a send of a route that feeds itself. That is a lock which has been in
     * this queue before, if its step has now taken another one and no step has entered it again.
     *
     * <pre>
     * round 0   locks a, and sends a
     * round 1   has a until its end, locks b, and sends only b
     * </pre>
     */
    static void removeInCycle(List<Use> following, String queue) {
        List<Use> returning =
                following.stream().filter(use -> use.hasPassed(queue)).toList();
        if (returning.isEmpty()) {
            return;
        }
        Set<String> lockingSteps = following.stream()
                .filter(use -> use.hasAcquired() && isLock(use))
                .flatMap(use -> Stream.ofNullable(use.hold().site().stepId()))
                .collect(Collectors.toCollection(HashSet::new));
        following.removeIf(use -> use.hasPassed(queue)
                && !use.isEnteredAgain()
                && isLock(use)
                && lockingSteps.contains(use.hold().site().stepId()));
        // Keys and ticks cannot stay behind, because their outcome depends on all later rounds.
        if (returning.stream()
                        .filter(use -> !use.hold().purpose().isOfLockStep())
                        .count()
                >= MANY) {
            RouteShapeWarnings.keysPileUp(returning.get(0).hold().site().route(), MANY);
        }
    }

    private static boolean isLock(Use use) {
        return use.hold().purpose().isOfLockStep() && !use.hold().isManual();
    }
}
