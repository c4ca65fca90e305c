// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.transaction;

import org.apache.camel.Exchange;
import org.apache.camel.support.SynchronizationAdapter;

/**
 * Runs when Camel completes an exchange. The constants give the order of our completions, the earliest first. That
 * order keeps a lock until Camel has moved the file or acknowledged the message, and until the keys under the lock are
 * marked.
 */
public abstract class OrderedCompletion extends SynchronizationAdapter {

    /** The order of a completion that runs before Camel confirms or removes an idempotent key. */
    public static final int FIRST = HIGHEST;
    /**
     * The order in which the parts of a split end: after file moves and acknowledgements, but before the keys and locks
     * around them.
     */
    public static final int PARTS_END = LOWEST - 4;
    /** The order in which idempotent keys are marked as done: before the locks around them are released. */
    public static final int KEYS_END = LOWEST - 3;

    /**
     * The order in which locks end: before the blocks of {@code onCompletion}, which would wait for them. Camel runs
     * those last, and since 4.23 last but one.
     */
    public static final int LOCKS_END = LOWEST - 2;

    private final int order;

    protected OrderedCompletion(int order) {
        this.order = order;
    }

    /** Runs when a copy has ended that ran beside others in one unit of work. Its completions may run much later. */
    public void afterCopy(Exchange copy) {}

    @Override
    public final int getOrder() {
        return order;
    }
}
