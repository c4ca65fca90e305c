// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.shapes;

import static io.camelredlock.component.shapes.Ledger.FIRST;
import static io.camelredlock.component.shapes.Ledger.LAST;
import static io.camelredlock.component.shapes.Ledger.RIVAL;
import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.internal.support.engine.FeatureCounters.Event;
import io.camelredlock.component.shapes.Effects.Effect;
import io.camelredlock.component.shapes.Shape.Trait;
import io.camelredlock.component.shapes.ShapeCase.Ending;
import io.camelredlock.component.shapes.ShapeCase.Nesting;
import io.camelredlock.core.Resource;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;

/**
 * Plays one case and judges it. The first member begins the work and stays in it until the second waits for the same
 * work. Then the work meets its ending, and when both members are idle, the second gets the message once more.
 */
final class Referee {

    private final Ledger ledger;
    private final ShapeCase played;
    private final Round round;
    private final Runnable readyToStop;
    private final Map<Integer, CompletableFuture<Exchange>> deliveries = new HashMap<>();
    private final long tick = System.currentTimeMillis();
    private boolean isReadyToStop;

    /** Only a release can let the second member in before this time, and a forced stop must not release. */
    private volatile long validUntil = System.nanoTime();

    /** {@code readyToStop} runs once, when the case needs the first member no longer or waits for its stop. */
    Referee(Ledger ledger, Round round, Runnable readyToStop) {
        this.ledger = ledger;
        this.played = ledger.played;
        this.round = round;
        this.readyToStop = readyToStop;
    }

    /** Returns the broken promises. */
    List<String> judge() {
        try {
            compete();
            end();
            deliverAgain();
            judgeEffects(round.effects.committed(played));
            ledger.check(!ledger.endedBeforeCommit, "the lease ended before the commit");

            ledger.check(!played.rollsBackLate() || ledger.hasRolledBackLate.get(), "the rollback did not happen");
        } catch (Exception broken) {
            ledger.faults.add(broken.toString());
            deliveries.forEach((number, sent) -> ledger.faults.add("delivery " + number + " " + stateOf(sent)));
        } finally {
            ledger.workMayEnd.countDown();
            allowStop();
        }
        return List.copyOf(ledger.faults);
    }

    /** The matrix discards the log, so only this tells an exchange that has failed from one that hangs. */
    private static String stateOf(CompletableFuture<Exchange> delivery) {
        return delivery.handle((exchange, thrown) -> thrown == null ? exchange.getException() : thrown)
                .thenApply(failure -> failure == null ? "has ended" : "has failed with " + failure)
                .getNow("has not ended");
    }

    private void compete() throws InterruptedException {
        String resource = played.resource(played.critical());
        if (played.feature() == Feature.PERMITS) {
            ledger.check(
                    round.operator
                            .acquire(round.operator.request(resource + "#2").autoExtend(true))
                            .isPresent(),
                    "the referee got no permit");
        }
        deliver(FIRST);
        until("the work begins", ledger::isBlocked);
        if (played.feature() == Feature.MASTER
                && !played.ending().isStop()
                && !played.ending().endsTheLease()) {
            round.first().view(played).setDisabled(true);
        }
        deliver(RIVAL);
        if (played.feature() == Feature.MASTER) {
            awaitEndOf(RIVAL);
        }
        until("the second member waits", () -> isIdle(RIVAL) || isWaitedFor());
    }

    /** A waiter subscribes to the releases of its resource. */
    private boolean isWaitedFor() {
        return !round.nodes
                .get(0)
                .ask(redis -> redis.pubsubChannels("*" + played.name() + "*"))
                .isEmpty();
    }

    private void end() {
        CamelContext first = round.first().context();
        switch (played.ending()) {
            case LOST_LEASE -> takeLeaseAway();
            case ORDERLY_STOP -> awaitStop();
            case FORCED_STOP -> {
                ledger.mayOverlap = () -> System.nanoTime() - validUntil > 0;
                awaitStop();
                // Camel waits for the thread of a JMS consumer, however long its work takes.
                boolean isAwaited = played.shape() == Shape.JMS_CONSUMER;
                until(
                        "the stop is forced",
                        () -> first.isStopped()
                                || (isAwaited && first.getShutdownStrategy().isForceShutdown()));
            }
            default -> {}
        }
        ledger.workMayEnd.countDown();
        if (played.ending() == Ending.ORDERLY_STOP) {
            until("the stop ends", first::isStopped);
        } else if (played.ending() != Ending.FORCED_STOP) {
            awaitEndOf(FIRST);
        }
        awaitEndOf(RIVAL);
    }

    private void takeLeaseAway() {
        Ledger.Grant grant = Objects.requireNonNull(ledger.blocked);
        String resource = played.resource(played.critical());
        ledger.mayOverlap = () -> true;
        Resource held = switch (played.feature()) {
            case MASTER -> Resource.leadership(resource);
            case REPOSITORY -> new Resource(Resource.Space.ONCE, "orders:" + resource);
            default -> Resource.lock(resource);
        };
        ledger.check(round.operator.forceRelease(held).wasHeld(), "Redis had no lease for the work");
        until("the holder notices its loss", () -> !grant.isValid());
        if (played.feature() == Feature.MASTER) {
            round.first().view(played).setDisabled(true);
        }
    }

    private void awaitStop() {
        allowStop();
        await("the stop begins")
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .forever()
                .until(this::hasStopBegun);
    }

    private boolean hasStopBegun() {
        long now = System.nanoTime();
        Duration remaining = Objects.requireNonNull(ledger.blocked).remaining().get();
        if (!remaining.isZero()) {
            validUntil = now + remaining.toNanos();
        }
        return !round.first().context().isStarted();
    }

    private void allowStop() {
        if (!isReadyToStop) {
            isReadyToStop = true;
            readyToStop.run();
        }
    }

    private void deliverAgain() throws InterruptedException, ExecutionException {
        if (played.feature() == Feature.MASTER) {
            until("the second member takes over", () -> round.second().leads(played));
        }
        deliver(LAST);
        awaitEndOf(LAST);
        until(
                "nothing stays held",
                () -> !round.first().holdsALeaseOf(played) && !round.second().holdsALeaseOf(played));
        Exception failure = deliveries.get(LAST).get().getException();
        ledger.check(failure == null, "a delivery without a rival failed: " + failure);
    }

    private void deliver(int delivery) {
        Member member = round.memberOf(delivery);
        deliveries.put(
                delivery, CompletableFuture.supplyAsync(() -> member.send(played, delivery, tick), round.threads));
    }

    private boolean isIdle(int delivery) {
        return deliveries.get(delivery).isDone() && !ledger.hasRunningCopies(delivery);
    }

    private void awaitEndOf(int delivery) {
        until("delivery " + delivery + " ends", () -> isIdle(delivery));
    }

    private void judgeEffects(List<Effect> committed) {
        for (String part : played.parts()) {
            List<Integer> writers = committed.stream()
                    .filter(effect -> effect.part().equals(part))
                    .map(Effect::delivery)
                    .toList();
            String seen = ": part " + part + " was committed by the deliveries " + writers;
            boolean isAdmitted =
                    part.equals(played.critical()) || played.feature() != Feature.MASTER || !played.inside();
            if (played.ending().letsWorkFinish() && isAdmitted && (part.equals(played.critical()) || !playsOnce())) {
                ledger.check(writers.contains(FIRST), "work without a fault did not finish" + seen);
            }
            if (playsOnce()) {
                ledger.check(
                        !writers.isEmpty() || mayStayUndone(part), "work that is not committed counts as done" + seen);
                ledger.check(writers.size() <= 1 || mayRepeat(part), "finished work ran again" + seen);
            } else {
                ledger.check(writers.contains(LAST), "the work could not run again" + seen);
            }
        }
        if (played.feature() == Feature.TICK && played.ending().letsWorkFinish()) {
            ledger.check(counted(Event.TICK_RAN, played.critical()) == 1, "a finished tick does not count as run");
        }
    }

    private boolean playsOnce() {
        return played.feature() == Feature.REPOSITORY || played.feature() == Feature.TICK;
    }

    /** A route that catches a failure has decided that its work is done. No member repeats a tick that has failed. */
    private boolean mayStayUndone(String part) {
        boolean hasThrown = played.ending() == Ending.EXCEPTION || played.ending() == Ending.ERROR;
        if (played.shape() == Shape.DO_TRY && (!played.inside() || played.feature() == Feature.TICK) && hasThrown) {
            return true;
        }
        boolean mayHaveFailed = part.equals(played.critical())
                ? hasThrown || played.ending() == Ending.ROLLBACK
                : played.ending() != Ending.SUCCESS;
        return played.feature() == Feature.TICK && mayHaveFailed && counted(Event.TICK_RAN, part) == 0;
    }

    private long counted(Event event, String part) {
        String job = played.resource(part);
        return round.first().counted(event, job) + round.second().counted(event, job);
    }

    /** An effect outside a transaction stands, even if the larger work that it belongs to fails and runs again. */
    private boolean mayRepeat(String part) {
        if (played.ending() == Ending.FORCED_STOP) {
            return true; // as after a crash between the effect and the mark
        }
        if (played.ending().letsWorkFinish() || !ledger.wroteOutsideTransaction) {
            return false;
        }
        boolean isShared = played.shape().has(Trait.SHARED_UNIT_OF_WORK);
        // A retry and the second member may each keep a key that the other wants. One batch then gives up.
        boolean mayGiveUp = isShared && played.shape().has(Trait.PARALLEL) && played.nesting() == Nesting.RETRY;
        return played.rollsBackLate()
                || mayGiveUp
                || (!part.equals(played.critical()) && (!played.inside() || isShared));
    }

    static void until(String promise, Callable<Boolean> kept) {
        await(promise)
                .dontCatchUncaughtExceptions()
                .pollInSameThread()
                .atMost(PATIENCE.multipliedBy(2))
                .until(kept);
    }
}
