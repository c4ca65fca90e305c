// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.parts;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** One route of the matrix, and the step in which it loses its lease. */
record Cell(Source source, Shape shape, Handler handler, Hold hold, boolean holdsLastStep) {

    /** Where the item comes from, and which lease the route loses. */
    enum Source {
        FOLDER,
        FOLDER_WITH_POLICY,
        PARKING_FOLDER,
        POLLED_FOLDER,
        TABLE,
        PARKING_TABLE,
        QUEUE,
        KAFKA,
        LOCKED_FOLDER,
        LOCKED_PARKING_FOLDER,

        /** The route has no lease. Its slow step asks for a lock in Java, and finds Redis away. */
        FOLDER_WITH_JAVA_LOCK,
        LOCKED_TABLE,
        LOCKED_PARKING_TABLE,
        TICK;

        boolean isLed() {
            return !name().contains("LOCK") && this != TICK;
        }

        /** Whether the source moves or marks a failed item. */
        boolean parks() {
            return name().contains("PARKING") || this == POLLED_FOLDER;
        }

        boolean isFolder() {
            return name().contains("FOLDER");
        }

        /** {@code master:} interrupts a poller, and stops its steps, without waiting for its exchange. */
        boolean isStoppedAtOnce() {
            return isLed() && this != QUEUE && this != KAFKA;
        }
    }

    /** The route's handler for bad input. All but the first two take every failure. */
    enum Handler {
        NONE,
        OF_GUIDE,
        HANDLED,
        CONTINUED,
        DEAD_LETTERS,

        /** A dead letter channel, and clauses that name our exceptions and pass them on. */
        DEAD_LETTERS_BUT_OURS;

        boolean takesAll() {
            return this != NONE && this != OF_GUIDE;
        }

        boolean continues() {
            return this == OF_GUIDE || this == CONTINUED;
        }
    }

    /** How the slow step waits. */
    enum Hold {
        /** Throws InterruptedException, as a sleep does. */
        INTERRUPTIBLE,
        /** Reports an interrupt with an exception of its own, as a connection pool does. */
        WRAPS_INTERRUPT,
        /** Ignores an interrupt, as a socket does. */
        DEAF,
        /** Ignores it too, and returns only after the next term has finished the item. */
        UNTIL_NEXT_TERM
    }

    static List<Cell> of(Source source) {
        List<Cell> cells = new ArrayList<>();
        for (Shape shape : Shape.values()) {
            for (Handler handler : Handler.values()) {
                for (Hold hold : source.isStoppedAtOnce() ? List.of(Hold.values()) : List.of(Hold.DEAF)) {
                    cells.add(new Cell(source, shape, handler, hold, false));
                    cells.add(new Cell(source, shape, handler, hold, true));
                }
            }
        }
        // No term finds a file in the folder of preMove, which it leaves only when its step has ended.
        cells.removeIf(cell -> source.parks() && source.isFolder() && cell.hold == Hold.UNTIL_NEXT_TERM);
        return cells;
    }

    /** Also names the route, its lease, and its folder, table, queue or topic. */
    String name() {
        return "%s__%s__%s__%s__%s"
                .formatted(source, shape, handler, hold, holdsLastStep ? "last" : "middle")
                .toLowerCase(Locale.ROOT);
    }

    /**
     * A tick has no item, so its catch-alls get a lock failure. For the rest, see
     * src-docs/internals/known-faults.md#a-good-part-is-also-set-aside.
     */
    boolean maySetGoodPartAside() {
        if (source != Source.TICK) {
            return shape.sendsUnseen()
                    && (hold == Hold.WRAPS_INTERRUPT
                            ? handler.takesAll()
                            : source == Source.FOLDER_WITH_JAVA_LOCK && handler == Handler.DEAD_LETTERS);
        }
        boolean hasCatchAll = handler.takesAll() || shape == Shape.CATCH_ALL;
        return shape == Shape.BREAKER
                || shape == Shape.BREAKER_IN_SPLIT
                || (hasCatchAll && handler != Handler.DEAD_LETTERS_BUT_OURS);
    }

    /**
     * Whether the slow step finishes the item, which then must not come again. Without a handler, Camel itself fails a
     * step that ends after its stop. A transaction that it rolls back then has finished nothing.
     */
    boolean keepsFinishedItem() {
        boolean isUnsure = shape.failsIfItEndsLate()
                || (handler == Handler.DEAD_LETTERS && shape == Shape.TRANSACTED)
                || (handler.name().startsWith("DEAD_LETTERS") && shape.name().startsWith("RECIPIENT"));
        return source.isFolder()
                && source.isLed()
                && source != Source.POLLED_FOLDER
                && holdsLastStep
                && hold == Hold.DEAF
                && handler != Handler.NONE
                && !isUnsure;
    }

    /** The first part is bad input wherever the handler lets the other parts go on. */
    boolean hasBadPart() {
        return handler.continues() ? shape != Shape.BREAKER : handler != Handler.NONE && shape.survivesHandledPart();
    }
}
