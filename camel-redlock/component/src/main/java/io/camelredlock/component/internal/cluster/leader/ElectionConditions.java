// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.leader;

import io.camelredlock.component.internal.cluster.balance.BalancerCommand;
import org.apache.camel.CamelContext;
import org.jspecify.annotations.Nullable;

/**
 * Everything that decides the {@link ElectionState} of a namespace.
 *
 * @param inUse whether the view is started
 * @param enabled false while the namespace is disabled or paused, or the member has resigned from it
 * @param elected whether the engine has a term for this member
 * @param draining whether a drain is waiting for work
 */
record ElectionConditions(
        Context context,
        boolean inUse,
        boolean enabled,
        BalancerCommand assignment,
        boolean elected,
        boolean draining) {

    /** The state of the Camel context. */
    enum Context {
        STARTED,
        /** It is starting, suspending or resuming. */
        CHANGING,
        SUSPENDED,
        STOPPING;

        static Context of(@Nullable CamelContext context) {
            if (context == null) {
                return CHANGING;
            }
            return context.isStarted() ? STARTED : context.isSuspended() ? SUSPENDED : CHANGING;
        }
    }

    /**
     * Returns the state that follows the present one under these conditions. This pure function is the table of the
     * state machine.
     */
    ElectionState wanted(ElectionState present) {
        if (mayCompete(present)) {
            if (!elected || !present.competes()) {
                return ElectionState.COMPETING;
            }
            return assignment == BalancerCommand.HAND_OVER ? ElectionState.MOVING : ElectionState.LEADING;
        }
        if (present.leads() || elected || draining) {
            return ElectionState.DRAINING;
        }
        if (!takesPart()) {
            return ElectionState.IDLE;
        }
        return assignment == BalancerCommand.REST ? ElectionState.RESTING : ElectionState.OBSERVING;
    }

    boolean takesPart() {
        return inUse && context != Context.STOPPING;
    }

    /**
     * Whether the member may compete or go on leading. It begins to compete only in a started context. A
     * {@code master:} route that gained earlier would never work, because Camel has already called the startup
     * listeners that trigger its consumer.
     */
    private boolean mayCompete(ElectionState present) {
        return inUse
                && enabled
                && (assignment == BalancerCommand.COMPETE || assignment == BalancerCommand.HAND_OVER)
                && (context == Context.STARTED || (context == Context.CHANGING && present.competes()));
    }
}
