// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.common;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.internal.exchange.activity.Lanes;
import io.camelredlock.component.internal.exchange.hold.Hold;
import io.camelredlock.component.internal.exchange.work.ExchangeWork;
import io.camelredlock.component.internal.support.camel.SedaQueues;
import io.camelredlock.core.Lease;
import io.camelredlock.core.integration.LeaseWatch;
import io.camelredlock.core.integration.ThreadLocks;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;

/**
 * Finds out what the holder of a lock is doing, if that is a route or Java code in this member. {@link CallersThread}
 * draws the conclusions. Each answer is a snapshot. Thread-safe.
 *
 * @param names what the waiter asks for; of several holders, any counts
 */
record LocalHolder(ComponentLocks locks, List<String> names) {

    /** The class of Camel in which a thread waits for a queue. */
    private static final String SEDA_SEND = "org.apache.camel.component.seda.SedaProducer";

    boolean exists() {
        return ofRoutes().findAny().isPresent() || engine().isHeldByAnybody(this::isWanted);
    }

    /** Whether the holder waits for a thread in a lane of the waiter. */
    boolean needs(Lanes.Position waiter) {
        return anyOf(ofRoutes(), lanes -> lanes.need(waiter));
    }

    /** The same for the holder of any lock. */
    boolean orAnotherNeeds(Lanes.Position waiter) {
        return anyOf(locks.heldOrClaimed(), lanes -> lanes.need(waiter));
    }

    /** Whether the holder waits for a request to this source's queue, or the lock travels in a message there. */
    boolean needsMessageIn(Endpoint source) {
        if (!SedaQueues.hasBacklog(source)) {
            return false;
        }
        // Each copy of an exchange shows its lease, but only Java code or a manual scope lets a copy release that.
        boolean isPassable = ofRoutes().allMatch(Hold::isManual)
                && threadsOfCalls().findAny().isEmpty();
        return (isPassable && SedaQueues.queued(source).anyMatch(this::carriesLock))
                || (SedaQueues.mayHoldUpSender(source) && waitsForQueue());
    }

    private boolean carriesLock(Exchange queued) {
        return ExchangeWork.handedOverBy(queued).stream().anyMatch(names::contains)
                || (queued.getProperty(RedlockConstants.LEASE) instanceof Lease lease
                        && lease.resources().stream().anyMatch(this::isWanted)
                        && !LeaseWatch.of(lease).hasEnded());
    }

    /** Whether the holder has been neither on a thread nor in a lane for that long. */
    boolean isOutOfSightFor(Duration time) {
        return anyOf(ofRoutes(), lanes -> isOutOfSight(lanes, time));
    }

    /** The same for a lock whose exchange has ended, as it may with manual scope. */
    boolean isUnattendedFor(Duration time) {
        return anyOf(ofRoutes().filter(lock -> lock.worker().isEmpty()), lanes -> isOutOfSight(lanes, time));
    }

    private boolean isOutOfSight(Lanes lanes, Duration time) {
        return lanes.isOutOfSight() && lanes.hasStoodStill(time, now());
    }

    /** A send by Java code passes no step, so only the stack of the holder's thread shows it. */
    private boolean waitsForQueue() {
        Stream<Thread> ofSteps = ofRoutes().flatMap(lock -> lock.lanes().flatMap(lanes -> lanes.thread().stream()));
        return Stream.concat(ofSteps, threadsOfCalls())
                .filter(thread -> thread.getState() != Thread.State.RUNNABLE)
                .flatMap(thread -> Arrays.stream(thread.getStackTrace())
                        .map(StackTraceElement::getClassName)
                        .filter(type -> !type.startsWith("java.") && !type.startsWith("jdk."))
                        .limit(1))
                .anyMatch(SEDA_SEND::equals);
    }

    private Stream<Hold> ofRoutes() {
        return locks.named(names);
    }

    private Stream<Thread> threadsOfCalls() {
        return engine().threadsHolding(this::isWanted);
    }

    /** The further permits of a name have a number after it. */
    private boolean isWanted(String resource) {
        int number = resource.lastIndexOf('#');
        return names.contains(resource) || (number > 0 && names.contains(resource.substring(0, number)));
    }

    private static boolean anyOf(Stream<Hold> held, Predicate<Lanes> such) {
        return held.anyMatch(lock -> lock.lanes().anyMatch(such));
    }

    private ThreadLocks engine() {
        return locks.redlock().threadLocks();
    }

    private long now() {
        return locks.redlock().ticker().nanosNotAhead();
    }
}
