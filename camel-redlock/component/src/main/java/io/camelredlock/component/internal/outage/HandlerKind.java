// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outage;

import io.camelredlock.component.internal.outline.FindingId;
import io.camelredlock.component.internal.outline.OutlineStep;
import io.camelredlock.component.internal.outline.Risk;
import org.apache.camel.model.ProcessorDefinitionHelper;

/**
 * The kinds of error handler that can set a good item aside as bad input, when it has only failed for a lost lease or
 * leadership. Each kind has a finding, whose text is built here.
 */
enum HandlerKind {
    DEAD_LETTER(FindingId.DEAD_LETTER_TAKES_ITEM),
    ON_EXCEPTION(FindingId.ON_EXCEPTION_TAKES_ITEM),
    DO_CATCH(FindingId.DO_CATCH_TAKES_ITEM);

    private static final String OUR_EXCEPTIONS =
            "io.camelredlock.core.RedlockException.class, io.camelredlock.component.LeadershipLostException.class";

    private static final String COST_OF_ACKNOWLEDGING =
            "If the handler seems harmless, let it catch only the exceptions that it is meant for, and do"
                    + " not acknowledge this finding: even behind a wire tap, such a handler switches off the checks that keep an item"
                    + " whole after a lost lease, for the whole route";

    private final FindingId id;

    HandlerKind(FindingId id) {
        this.id = id;
    }

    /**
     * Describes a handler of this kind.
     *
     * @param owner the route or the doTry that has the handler
     * @param type the class that the handler names, and by which it catches our exceptions
     */
    Risk riskOf(OutlineStep owner, String type) {
        return new Risk(
                id,
                describe(owner, type)
                        + ". If that handler takes one part, as in a split, the rest of the item can be lost too",
                cureFor(owner) + ". " + COST_OF_ACKNOWLEDGING);
    }

    String describe(OutlineStep owner, String type) {
        String handler =
                switch (this) {
                    case DEAD_LETTER -> "dead letter channel";
                    case ON_EXCEPTION -> "onException for " + type;
                    case DO_CATCH -> "doCatch";
                };
        return "its " + handler + " takes the item in " + routeOf(owner);
    }

    /** Says how such a handler passes our exceptions on. */
    String cureFor(OutlineStep owner) {
        return this == DO_CATCH
                ? "Put doCatch(" + OUR_EXCEPTIONS
                        + ").rollback() before it. If a dead letter channel or an onException for Exception"
                        + " surrounds the doTry, also add onException(org.apache.camel.RollbackExchangeException.class)"
                        + ".handled(false) with a step, such as a log"
                : "Add onException(" + OUR_EXCEPTIONS + ").handled(false) with a step, such as a log, to "
                        + routeOf(owner) + ", and to each called route that has such a handler";
    }

    private static String routeOf(OutlineStep owner) {
        return "route '" + ProcessorDefinitionHelper.getRouteId(owner.definition) + "'";
    }
}
