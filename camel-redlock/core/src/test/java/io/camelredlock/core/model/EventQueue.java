// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.Scheduler;
import java.util.stream.Stream;

/**
 * Events by due time, and in the order of arrival at equal times. A linked ring: most events are messages that are due before nearly
 * all others, or time-outs that get cancelled, and both take a few steps.
 */
final class EventQueue {

    /** One scheduled task. */
    static final class Event implements Scheduler.Timer {
        private final long due;
        private final Runnable task;
        private final boolean background;
        private Event previous = this;
        private Event next = this;

        private Event(long due, Runnable task, boolean background) {
            this.due = due;
            this.task = task;
            this.background = background;
        }

        long due() {
            return due;
        }

        void run() {
            task.run();
        }

        @Override
        public void cancel() {
            previous.next = next;
            next.previous = previous;
            previous = this;
            next = this;
        }
    }

    private final Event end = new Event(Long.MAX_VALUE, () -> {}, true);
    /** The last event for each power of two of the delay. The next one with a similar delay belongs near it. */
    private final Event[] hints = new Event[Long.SIZE + 1];

    Event add(long now, long delay, Runnable task, boolean background) {
        long due = now + delay;
        int magnitude = Long.numberOfLeadingZeros(delay);
        Event hint = hints[magnitude];
        Event after = hint == null || hint.next == hint ? end.next : hint;
        while (after.previous != end && after.previous.due > due) {
            after = after.previous;
        }
        while (after != end && after.due <= due) {
            after = after.next;
        }
        Event event = new Event(due, task, background);
        event.previous = after.previous;
        event.next = after;
        after.previous.next = event;
        after.previous = event;
        hints[magnitude] = event;
        return event;
    }

    boolean isDue(long until) {
        return end.next.due <= until;
    }

    Event remove() {
        Event first = end.next;
        first.cancel();
        return first;
    }

    long inForeground() {
        return Stream.iterate(end.next, event -> event != end, event -> event.next)
                .filter(event -> !event.background)
                .count();
    }
}
