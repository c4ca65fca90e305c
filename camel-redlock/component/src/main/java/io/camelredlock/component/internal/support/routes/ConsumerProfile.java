// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Describes how a consumer treats its items, such as files or messages, given its options. The findings read from it
 * how a route can lose work, and a lock step whether its exchange may wait out an outage. {@link ConsumerTable} has a
 * row for each kind.
 *
 * @param losses the ways in which it loses the item of a failed exchange
 * @param lossWhilePaused the same, if a former leader can avoid it, as by finishing its item while Camel has paused the
 *     consumer
 * @param deadline empty if the consumer extends it, or if a failed item would not come back
 * @param ifClustered the ways in which a change of leader loses or repeats its items, even if no exchange fails
 * @param inAnyRoute the ways in which it loses or repeats its items, even without a lease or a leadership
 */
public record ConsumerProfile(
        Set<Trait> traits,
        List<Risk> losses,
        Optional<Risk> lossWhilePaused,
        Optional<Deadline> deadline,
        List<Risk> ifClustered,
        List<Risk> inAnyRoute) {

    /**
     * The ways in which a consumer may treat its items. One that {@link ConsumerTable} does not know has none of these
     * traits.
     */
    public enum Trait {
        /** Nobody waits for its exchanges, so they may be held back during an outage. */
        CAN_WAIT,
        /** A failed item comes again, even if the consumer has closed meanwhile. */
        REDELIVERS,
        /**
         * Its query or an option may keep a failed item from coming again, and we cannot tell. A schedule with this
         * trait may not fire again.
         */
        IN_DOUBT,
        /** If it acknowledges an item after its stop, it may destroy another one. */
        HARMS_IF_LATE,
        /** It marks a failed row, as with {@code onConsumeFailed}. */
        PARKS_ROWS,

        /** It may put a failed file out of reach, as with {@code moveFailed}, {@code preMove} or a done file. */
        PARKS_FILES,

        /** The consumer's queue is in this JVM. */
        IN_MEMORY,
        /**
         * A failed item comes again only on a new connection, and holds up others until then. So a handler must be able
         * to end a lock failure, as for an item that is forgotten.
         */
        AWAITS_NEW_CONNECTION,
        /** If the consumer's thread is freed, the consumer receives an unfinished item a second time. */
        RECEIVES_COPIES,
        /** The consumer opens a transaction on another resource than its broker before the route begins. */
        OPENS_DATABASE,
        /** Its transaction, if it has one, ends right after each exchange. Camel does not mark those as transacted. */
        ONE_MESSAGE_PER_TRANSACTION,
        /** A send of the route to the same broker joins its transaction. The producers of {@code sjms:} never do. */
        SHARES_SESSION
    }

    /** The time after which the source delivers an unfinished item again, and its name for a message. */
    public record Deadline(Duration time, String name) {}

    /** Returns the class of the source. */
    public Redelivery redelivery() {
        if (!has(Trait.CAN_WAIT)) {
            return Redelivery.NO_ITEM;
        }
        if (has(Trait.IN_MEMORY) || has(Trait.AWAITS_NEW_CONNECTION) || !losses.isEmpty()) {
            return Redelivery.NEVER;
        }
        return has(Trait.REDELIVERS) && !has(Trait.IN_DOUBT) && lossWhilePaused.isEmpty()
                ? Redelivery.CERTAIN
                : Redelivery.POSSIBLE;
    }

    /** Whether the item of a failed exchange is gone for good, although nobody waits for its outcome. */
    public boolean forgets() {
        return redelivery() == Redelivery.NEVER;
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }
}
