// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock;

import io.camelredlock.component.internal.outline.ConsumerProfile.Trait;
import io.camelredlock.component.internal.outline.ConsumerTable;
import io.camelredlock.component.internal.steps.StepErrors;
import org.apache.camel.Exchange;

/**
 * Keeps a backlog in its queue, folder or table while the permits are taken. A consumer whose thread is freed would pull
 * in all its work, which would then time out together. So its thread stays until the exchange has a permit, and the
 * work still runs on a route thread. Other consumers, such as HTTP servers, are never paused.
 */
final class Backlog {

    private Backlog() {}

    /** Ask before the step. An exchange that has passed another lock step may have left the consumer's thread. */
    static boolean pausesConsumer(LockSettings settings, Exchange exchange) {
        return settings.getPermits() > 1
                && !StepErrors.hasMetLock(exchange)
                && ConsumerTable.has(exchange, Trait.PULLS_BACKLOG);
    }
}
