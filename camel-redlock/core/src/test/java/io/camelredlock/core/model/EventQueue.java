// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.Scheduler;
import java.util.Arrays;

/**
 * What is due when, in the order of time and, at the same time, of coming. An array from the last to the next: most of what comes
 * is a message that is due before almost everything else, so little has to move, less than in a heap.
 */
final class EventQueue {

    /** One thing to happen. */
    final class Event implements Scheduler.Timer {
        private final long due;
        private final Runnable task;
        private final boolean background;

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
            int place = size - 1;
            while (place >= 0 && events[place] != this) {
                place--;
            }
            if (place >= 0) {
                System.arraycopy(events, place + 1, events, place, --size - place);
            }
        }
    }

    private Event[] events = new Event[64];
    private int size;

    Event add(long due, Runnable task, boolean background) {
        if (size == events.length) {
            events = Arrays.copyOf(events, 2 * size);
        }
        Event event = new Event(due, task, background);
        int place = size++;
        while (place > 0 && events[place - 1].due <= due) {
            events[place] = events[--place];
        }
        events[place] = event;
        return event;
    }

    /** Whether something is due by then. */
    boolean isDue(long until) {
        return size > 0 && events[size - 1].due <= until;
    }

    /** What is due first. */
    Event remove() {
        return events[--size];
    }

    long inForeground() {
        return Arrays.stream(events, 0, size).filter(event -> !event.background).count();
    }
}
