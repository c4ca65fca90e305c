// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.work;

import io.camelredlock.component.internal.camel.ErrorHandlerDetection;
import io.camelredlock.component.internal.camel.ExchangeCopyKinds;
import java.util.List;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.support.SynchronizationAdapter;

/**
 * Warns of an exchange that has sent its lock to a queue, and then asks for it again or sends to another queue. It
 * changes no lock. Thread-safe.
 *
 * <p>A lock moves because Camel moves the completions of its exchange. So the sender gets this object as a new
 * completion, and Camel's next move reveals exactly those sends that would have taken the lock along.
 */
final class SentLockWarning extends SynchronizationAdapter {

    private final SenderShare share;

    private SentLockWarning(SenderShare share) {
        this.share = share;
    }

    static void watchNextSend(Exchange sender, List<SenderShare> shares) {
        for (SenderShare share : shares) {
            if (applies(share, sender.getExchangeId(), sender)) {
                sender.getExchangeExtension().addOnCompletion(new SentLockWarning(share));
            }
        }
    }

    /** Warns of an exchange that asks again for the lock that it has sent. Call this before its share ends. */
    static void atRequest(Exchange asking, SenderShare share) {
        if (applies(share, asking.getExchangeId(), asking)) {
            warn(share, "asks for it again, so another holder can come between");
        }
    }

    @Override
    public void beforeHandover(Exchange queued) {
        StepInProgress send = StepInProgress.originOf(queued);
        if (send != null && applies(share, send.exchangeId(), queued)) {
            warn(share, "sends to a queue again, whose route runs without it");
        }
    }

    /**
     * Whether the exchange has taken the lock, may still rely on it, and is on its main path. The rounds of a loop,
     * parts and handlers do not count, because they begin work of their own.
     */
    private static boolean applies(SenderShare share, String actorId, Exchange actorOrCopy) {
        return share.mayBeReliedOn()
                && share.lock().site().exchangeId().equals(actorId)
                && actorOrCopy.getProperty(ExchangePropertyKey.LOOP_INDEX) == null
                && !ExchangeCopyKinds.isPart(actorOrCopy)
                && !ErrorHandlerDetection.isInHandler(actorOrCopy);
    }

    private static void warn(SenderShare share, String action) {
        RouteShapeWarnings.lockHasLeftWithFirstSend(
                share.lock().site().route(), share.lock().names(), action);
    }
}
