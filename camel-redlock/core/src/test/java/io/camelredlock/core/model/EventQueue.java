// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.spi.Scheduler;
import java.util.Arrays;

/**
 * Events by due time, and in the order of arrival at equal times. A binary heap whose events know their places, because
 * most time-outs get cancelled.
 */
final class EventQueue {

    /** One scheduled task. */
    final class Event implements Scheduler.Timer {
        private final long due;
        private final long arrival = arrivals++;
        private final Runnable task;
        private final boolean background;
        private int place;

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
            if (place >= 0) {
                size--;
                if (place < size) {
                    settle(heap[size], place);
                }
                place = -1;
            }
        }

        private boolean precedes(Event other) {
            return due < other.due || (due == other.due && arrival < other.arrival);
        }
    }

    private Event[] heap = new Event[128];
    private int size;
    private long arrivals;

    Event add(long now, long delay, Runnable task, boolean background) {
        if (size == heap.length) {
            heap = Arrays.copyOf(heap, 2 * size);
        }
        Event event = new Event(now + delay, task, background);
        size++;
        settle(event, size - 1);
        return event;
    }

    /** Moves the gap up or down until the event fits into it. */
    private void settle(Event event, int firstGap) {
        int gap = firstGap;
        while (gap > 0 && event.precedes(heap[(gap - 1) / 2])) {
            gap = move(heap[(gap - 1) / 2], gap);
        }
        while (2 * gap + 1 < size) {
            int left = 2 * gap + 1;
            Event child = left + 1 < size && heap[left + 1].precedes(heap[left]) ? heap[left + 1] : heap[left];
            if (event.precedes(child)) {
                break;
            }
            gap = move(child, gap);
        }
        move(event, gap);
    }

    /** Returns the former place of the event. */
    private int move(Event event, int to) {
        int from = event.place;
        heap[to] = event;
        event.place = to;
        return from;
    }

    boolean isDue(long until) {
        return size > 0 && heap[0].due <= until;
    }

    Event remove() {
        Event first = heap[0];
        first.cancel();
        return first;
    }

    long inForeground() {
        return Arrays.stream(heap, 0, size).filter(event -> !event.background).count();
    }
}
