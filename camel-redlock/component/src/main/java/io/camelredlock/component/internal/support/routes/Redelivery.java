// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

/**
 * Whether a source delivers an item again whose exchange has failed. This decides who gets a failure for which the item
 * is not to blame, and how long the item waits for a lock.
 */
public enum Redelivery {

    /**
     * The source is sure to, as a folder or a transacted queue is. That includes one that would park the item, because
     * we keep it from doing so. The item passes all catch-alls, and goes back.
     */
    CERTAIN,

    /** The source may. So the handlers run, because they may be all that saves the item, and it fails all the same. */
    POSSIBLE,

    /** The source forgets the item, as {@code seda:} does. The item waits as long as it can, and its handlers run. */
    NEVER,

    /** There is nothing to deliver, as with a timer, or a caller that learns of the failure. The handlers run. */
    NO_ITEM;

    /** Whether a failure can bring the item back. */
    public boolean isExpected() {
        return this == CERTAIN || this == POSSIBLE;
    }
}
