// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.work;

import io.camelredlock.component.internal.exchange.hold.Hold;
import io.camelredlock.component.internal.exchange.hold.HoldingExchange;
import io.camelredlock.component.internal.exchange.hold.Use;
import io.camelredlock.component.internal.support.camel.ExchangeCopyKinds;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a route that repeats a lock step and a send from collecting one lock for each repetition, or <i>round</i>. Each
 * send takes all locks of its sender along, so round 1,000 would otherwise queue an exchange with 1,000 locks.
 */
final class EarlierRounds {

    /** A step that has taken more locks than this for one exchange runs in a loop, even if Camel shows none. */
    private static final int MOST_CALLS = 10;

    private EarlierRounds() {}

    /**
     * Lets a loop, or a split that shares its unit of work, leave the locks that its earlier rounds have taken and
     * sent. A new round has begun when the same step has taken another lock in a later round. So a lock from before the
     * loop stays, and so does that of an earlier call in this round.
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
        Map<@Nullable String, Hold.Site> newestByStep = new HashMap<>();
        all.stream()
                .filter(EarlierRounds::isNew)
                .map(use -> use.hold().site())
                .forEach(site -> newestByStep.put(site.stepId(), site));
        Collection<Hold.Site> taken = newestByStep.values();
        List<Hold.Site> inLoops =
                taken.stream().filter(site -> sentFrom(site, all) >= MOST_CALLS).toList();
        // A parallel part that has ended leaves its unsent lock in the shared unit, so the send of a sibling takes it
        // along. It stays behind from the next send on.
        boolean isEndedPart = holder.isFinished() && ExchangeCopyKinds.isPart(queued);
        for (Use use : all) {
            Hold.Site site = use.hold().site();
            // Sequential parts store their locks beside those of the whole, which are no rounds.
            boolean isOfWhole = site.exchangeId().equals(holder.exchangeId())
                    && !site.exchangeId().equals(senderId);
            boolean isRepeated = taken.stream().anyMatch(site::isRoundBefore)
                    || inLoops.stream().anyMatch(later -> Objects.equals(later.stepId(), site.stepId()));
            boolean isEarlier = isEndedPart || (!isOfWhole && isRepeated);
            if (isEarlier && use.hasAcquired() && use.isSender()) {
                use.giveUp();
                if (use.hold().isEnded()) {
                    holder.uses.remove(use);
                }
            }
        }
    }

    private static long sentFrom(Hold.Site site, List<Use> all) {
        return all.stream()
                .filter(use -> use.isSender()
                        && use.isOpen()
                        && Objects.equals(use.hold().site().stepId(), site.stepId()))
                .count();
    }

    private static boolean isNew(Use use) {
        return use.hasAcquired()
                && use.followsSend()
                && !use.hasSent()
                && !use.hold().isManual();
    }

    private static Set<@Nullable String> stepsOf(Stream<Use> uses) {
        Set<@Nullable String> ids = new HashSet<>();
        uses.forEach(use -> ids.add(use.hold().site().stepId()));
        return ids;
    }

    /**
     * Removes the lock of the previous round from a send of a route that feeds itself. That is a lock which has been in
     * this queue before, if its step has now taken another one and no step has entered it again. Keys and ticks
     * cannot stay behind, because their outcome depends on all later rounds.
     *
     * <pre>
     * round 0   locks a, and sends a
     * round 1   has a until its end, locks b, and sends only b
     * </pre>
     */
    static void removeInCycle(List<Use> following, String queue) {
        if (following.stream().noneMatch(use -> use.hasPassed(queue))) {
            return;
        }
        Set<@Nullable String> lockingSteps =
                stepsOf(following.stream().filter(use -> use.hasAcquired() && isLock(use)));
        following.removeIf(use -> use.hasPassed(queue)
                && !use.isEnteredAgain()
                && isLock(use)
                && lockingSteps.contains(use.hold().site().stepId()));
    }

    private static boolean isLock(Use use) {
        return use.hold().purpose().isOfLockStep() && !use.hold().isManual();
    }
}
