// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.work;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.internal.exchange.copies.StepInProgress;
import io.camelredlock.component.internal.exchange.hold.HoldingExchange;
import io.camelredlock.component.internal.exchange.hold.Use;
import io.camelredlock.component.internal.support.camel.SedaQueues;
import io.camelredlock.core.Lease;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePattern;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.util.StringHelper;

/**
 * One send of an exchange to a queue, which makes the queued exchange a user of the sender's leases. So a lock lasts
 * until the sender and all that it has queued have finished.
 *
 * <p>{@link EarlierRounds} picks the leases that stay behind. {@link SentLocks} has the other cases in which a
 * sender leaves early.
 */
final class QueueSend {

    private final HoldingExchange sender;
    private final Exchange queued;
    private final String queue;

    /** The uses of the queued exchange, by those of the sender. */
    private final Map<Use, Use> sent = new LinkedHashMap<>();

    QueueSend(HoldingExchange sender, Exchange queued) {
        String uri = queued.getProperty(ExchangePropertyKey.TO_ENDPOINT, "", String.class);
        this.sender = sender;
        this.queued = queued;
        this.queue = StringHelper.before(uri, "?", uri);
    }

    /** Gives the leases to the queued exchange. It asks for the {@code receiver} only if there are any. */
    void run(Supplier<HoldingExchange> receiver) {
        StepInProgress step = ExchangeWork.of(queued).cutOff(queued);
        if (step != null) {
            sender.follower.noteSend(step);
        }
        EarlierRounds.leaveInLoop(sender, step == null ? sender.exchangeId() : step.exchangeId(), queued);
        List<Use> following = new ArrayList<>(sender.uses.all());
        following.removeIf(use -> !use.followsSend());
        EarlierRounds.removeInCycle(following, queue);
        if (following.isEmpty()) {
            return;
        }
        HoldingExchange next = receiver.get();
        next.activity.queueIn(ExchangeWork.of(queued).trail.queueOr(queue), queued);
        for (Use use : following) {
            use.sendTo(next.activity, queue).ifPresent(queuedUse -> {
                next.uses.add(queuedUse);
                sent.put(use, queuedUse);
                if (queued.getPattern() == ExchangePattern.InOnly) { // Nobody would hear of its failure.
                    use.hold().doubt().prolong();
                }
            });
        }
        ExchangeWork.of(queued).sentBy(sender);
        forgetSenders(next);
        if (step != null) {
            step.afterEnd(exchange -> afterStep(exchange, step));
        }
    }

    /**
     * Removes the earlier holders from the queued exchange, or a route that feeds itself would collect one in each
     * round. It keeps those with a lease that has not come along, such as that of a policy's block: the queued exchange
     * must still fail if that is lost, and may still release a manual one.
     */
    private void forgetSenders(HoldingExchange next) {
        Object shown = queued.getProperty(RedlockConstants.LEASE);
        boolean wasOurs = shown instanceof Lease lease
                && SeenHolds.withLease(queued, lease).isPresent();
        ExchangeWork.of(queued)
                .forgetHolders(earlier ->
                        !earlier.equals(next) && earlier.uses.all().stream().allMatch(QueueSend::isPassedOnOrOver));
        if (wasOurs
                && shown instanceof Lease lease
                && SeenHolds.withLease(queued, lease).isEmpty()) {
            // A lease that the exchange does not see would count as one that code has passed to it.
            SeenHolds.showLast(next.uses.recent(), queued);
        }
    }

    private static boolean isPassedOnOrOver(Use use) {
        return use.hold().isEnded() || (use.hold().isManual() ? use.hasSent() : use.isSender() || use.hasLeft());
    }

    /**
     * Takes a refused send back. After an accepted one, it arranges that a sequential part with a shared unit of work
     * leaves its own locks when it ends. They would otherwise last until all parts have ended.
     */
    private void afterStep(Exchange exchange, StepInProgress step) {
        if (isRefused(exchange)) {
            sent.forEach((use, queuedUse) -> {
                if (!queuedUse.hasLeft()) { // A quick queue may have finished before a later failure.
                    use.undoSend();
                    queuedUse.end(null);
                }
            });
            return;
        }
        for (Use use : sent.keySet()) {
            if (use.hold().site().exchangeId().equals(exchange.getExchangeId())) {
                step.afterSharedPart(exchange, () -> leaveAfterPart(use));
            }
        }
    }

    private static void leaveAfterPart(Use use) {
        if (use.isSender()) {
            use.giveUp();
        }
    }

    /**
     * Whether the step has failed, and the queue shows no sign of the exchange. A full {@code seda:} queue takes the
     * completions of an exchange before it rejects it, at least up to Camel 4.22.
     */
    @SuppressWarnings("ReferenceEquality")
    private boolean isRefused(Exchange exchange) {
        Exception failure = exchange.getException();
        return failure != null
                && exchange.getProperty(ExchangePropertyKey.EXCEPTION_CAUGHT) != failure // or its handler has sent
                && !SedaQueues.contains(queued)
                && queued.getUnitOfWork() == null;
    }
}
