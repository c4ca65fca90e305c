// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.stop;

import java.util.List;
import java.util.stream.Stream;

/**
 * One run of the twin test: where the work runs, how it locks, and how the application stops. Each way has a lock of
 * its own.
 */
record StopCase(Place place, List<Way> ways, Stop stop) {

    enum Way {
        STEP,
        POLICY,
        ANNOTATION,
        USE,
        ONCE,
        LOCK,
        ACQUIRE,
        LEADERSHIP
    }

    enum Place {
        ROUTE,
        HTTP_REQUEST,
        MESSAGE_LISTENER,
        ASYNC,
        /** With {@code await-termination}, Spring waits for the executor only when it destroys it. */
        AWAITED_ASYNC,
        SCHEDULER,
        /** A bean waits for the thread when Spring destroys it. */
        OWN_THREAD,
        VIEW_LISTENER;

        List<Way> ways() {
            return switch (this) {
                case VIEW_LISTENER -> List.of(Way.LEADERSHIP);
                case ROUTE -> List.of(Way.STEP, Way.POLICY, Way.ANNOTATION, Way.USE, Way.ONCE, Way.LOCK, Way.ACQUIRE);
                default -> List.of(Way.ANNOTATION, Way.USE, Way.ONCE, Way.LOCK, Way.ACQUIRE);
            };
        }
    }

    enum Stop {
        /** Only Camel stops, and the rest of the application goes on. */
        CAMEL,
        SPRING,
        SIGTERM
    }

    /** Each way runs alone, so that the wait for one cannot hide that the stop forgets another. */
    static List<StopCase> inThisJvm() {
        return Stream.of(Stop.CAMEL, Stop.SPRING)
                .flatMap(stop -> Stream.of(Place.values())
                        .flatMap(place -> place.ways().stream().map(way -> new StopCase(place, List.of(way), stop))))
                .toList();
    }

    /** All ways share a JVM, because one takes long to start. */
    static List<StopCase> inChildJvms() {
        return Stream.of(Place.values())
                .map(place -> new StopCase(place, place.ways(), Stop.SIGTERM))
                .toList();
    }

    @Override
    public String toString() {
        return place + " " + ways + " " + stop;
    }
}
