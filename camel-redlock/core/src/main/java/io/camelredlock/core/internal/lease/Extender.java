// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import io.camelredlock.core.Incarnation;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Loss;
import io.camelredlock.core.Token;
import io.camelredlock.core.Verb;
import io.camelredlock.core.internal.round.Cluster;
import io.camelredlock.core.internal.round.OptionRules;
import io.camelredlock.core.internal.time.InlineSerialExecutor;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * When one lease is extended: as asked, and by itself on a schedule; one round at a time (S-E, S-L3). Confined to the
 * {@link InlineSerialExecutor} of its lease.
 */
public final class Extender {

    /** Long enough for a lock that is held for moments only to be released before; short enough to lose nobody. */
    private static final Duration SOON = Duration.ofMillis(20);

    /**
     * A round that is to come.
     *
     * @param ttl null: what the engine's own rounds ask for when it begins
     * @param result null: nobody waits for it
     */
    private record Wanted(
            Verb verb, @Nullable Duration ttl, @Nullable CompletableFuture<ExtensionRound.Result> result) {

        void complete(ExtensionRound.Result extended) {
            if (result != null) {
                result.complete(extended);
            }
        }

        void fail(Supplier<? extends Throwable> failure) {
            if (result != null) {
                result.completeExceptionally(failure.get());
            }
        }
    }

    private final Cluster cluster;
    private final HeldLease lease;
    private final LeaseCopies copies;
    private final Healer healer;
    private final ExtensionTimer next;
    private final Queue<Wanted> wanted = new ArrayDeque<>();

    private boolean keeping;
    private long holdUntil;
    private boolean busy;
    private boolean hasBegun;
    private boolean heldOut;

    Extender(Cluster cluster, HeldLease lease, LeaseCopies copies) {
        this.cluster = cluster;
        this.lease = lease;
        this.copies = copies;
        this.healer = new Healer(cluster, lease, copies, this::extendNow);
        this.next = new ExtensionTimer(cluster, lease.serial());
    }

    /** From now on as requested. */
    void begin() {
        keeping = false;
        holdUntil = cluster.nowNotAhead() + lease.request().maxHold().toNanos();
        next.cancel();
        if (isAutomatic()) {
            schedule(soon(), this::strengthen);
        } else if (copies.hasProvisional()) {
            extendSoon();
        }
    }

    /** S-A3: what is held for long does not stay on just a quorum until its first extension, because other nodes refused at first. */
    private void strengthen() {
        if (copies.isWhole()) {
            goOn();
        } else {
            extendNow();
        }
    }

    /** Extends by itself until {@link #begin}, for as long as it takes. */
    void keep() {
        keeping = true;
        holdUntil = cluster.nowNotAhead() + LeaseRequest.FOREVER.toNanos();
        goOn();
    }

    private void goOn() {
        if (isAutomatic()) {
            schedule(next.period(lease.asked(), lease.leftOnNodes()), this::extendNow);
        }
    }

    private Duration soon() {
        return cluster.grid().compareTo(SOON) < 0 ? cluster.grid() : SOON;
    }

    private boolean isAutomatic() {
        return keeping || lease.request().autoExtend();
    }

    void stop() {
        next.cancel();
        wanted.forEach(this::refuse);
        wanted.clear();
    }

    /** Asks for an extension; the future completes when a round decided it. */
    CompletableFuture<Duration> extend(Duration ttl) {
        cluster.checkTtl(ttl);
        CompletableFuture<ExtensionRound.Result> result = new CompletableFuture<>();
        lease.serial().run(() -> enqueue(new Wanted(Verb.EXTEND, ttl, result)));
        return result.thenApply(extended -> lease.remaining());
    }

    /** Extends for the last time and ends the lease here; what comes out is for who adopts it (S-O). */
    CompletableFuture<String> handOver(Duration ttl) {
        cluster.checkTtl(ttl);
        CompletableFuture<ExtensionRound.Result> result = new CompletableFuture<>();
        CompletableFuture<String> handover =
                result.thenApply(extended -> handedOver().encode());
        lease.serial().run(() -> enqueue(new Wanted(Verb.EXTEND, ttl, result)));
        return handover;
    }

    private Handover handedOver() {
        lease.end(Losses.of(Loss.Reason.HANDED_OVER, ""));
        Loss ended = lease.ended();
        if (ended != null && ended.reason() != Loss.Reason.HANDED_OVER) { // a release came first, on another thread
            throw new LeaseLostException(lease.resources(), ended);
        }
        return copies.handover(cluster, lease);
    }

    /** Extends and mints; the future completes when a round decided it. */
    CompletableFuture<ExtensionRound.Result> mint() {
        CompletableFuture<ExtensionRound.Result> result = new CompletableFuture<>();
        lease.serial().run(() -> enqueue(new Wanted(Verb.MINT, null, result)));
        return result;
    }

    /**
     * S-A3: a node granted late. If it was missing in a round that has begun, or does not count yet, it needs another one: at once for
     * what is held for long, as nothing would be saved by letting that stand on just a quorum meanwhile.
     */
    void joined(int node, Token under, Incarnation memory, boolean isProof) {
        copies.joined(node, under, memory, isProof);
        if (hasBegun || copies.hasProvisional()) {
            schedule(isAutomatic() ? Duration.ZERO : soon(), this::extendNow);
        }
    }

    /** A node may have lost the keys: the sooner it is healed, the less the others matter. */
    void extendSoon() {
        schedule(soon(), this::extendNow);
    }

    /** A step failed: what it should have begun or planned is made up for. */
    void recover() {
        proceed();
        retry();
    }

    /** Why the lease is over when its deadline passed. */
    Loss expiry() {
        return heldOut
                ? Losses.of(
                        Loss.Reason.HELD_TOO_LONG, "maxHold " + lease.request().maxHold())
                : Losses.of(Loss.Reason.EXPIRED, "no extension reached a quorum before the deadline");
    }

    private void extendNow() {
        Duration ttl = ownTtl();
        if (lease.ended() == null && ttl.toMillis() > lease.drift().toMillis()) {
            enqueue(new Wanted(Verb.EXTEND, ttl, null));
        }
    }

    private void repair() {
        boolean healing = healer.heal();
        if (!healing && copies.hasProvisional() && !isAutomatic()) {
            // no other round would come by itself to make them full
            schedule(cluster.options().nodeTimeout(), this::extendNow);
        }
    }

    /**
     * What the engine's own rounds ask for: what is left, so that healing does not prolong a lease; of one that is extended
     * automatically at least the ttl of the request, within {@code maxHold}. Never less than was asked for last.
     */
    private Duration ownTtl() {
        long left = lease.leftOnNodes().toNanos();
        if (!isAutomatic()) {
            return Duration.ofNanos(left);
        }
        long ttl = lease.request().ttl().toNanos();
        long allowed = holdUntil - cluster.nowNotAhead() + lease.drift().toNanos();
        heldOut = allowed <= ttl;
        return Duration.ofNanos(Math.min(Math.max(ttl, left), allowed));
    }

    private void enqueue(Wanted round) {
        wanted.add(round);
        proceed();
    }

    private void proceed() {
        while (!busy && !wanted.isEmpty()) {
            Wanted first = wanted.remove();
            try {
                begin(first);
            } catch (RuntimeException | Error failure) {
                first.fail(() -> failure);
                throw failure;
            }
        }
    }

    private void begin(Wanted round) {
        lease.noticeExpiry();
        if (lease.ended() != null) {
            refuse(round);
            return;
        }
        hasBegun = true;
        next.cancel();
        Duration ttl = round.ttl() == null ? ownTtl() : round.ttl();
        new ExtensionRound(cluster, lease, copies, round.verb(), ttl)
                .begin(result -> finish(round, result), this::repair);
        busy = true; // last: a round that has begun ends whatever happens
    }

    private void finish(Wanted done, ExtensionRound.Result result) {
        busy = false;
        switch (result.verdict()) {
            case EXTENDED -> {
                done.complete(result);
                goOn();
            }
            case LOST -> {
                lease.end(result.loss());
                refuse(done);
            }
            default -> {
                done.fail(() -> result.unreachable(lease.resources()));
                retry();
            }
        }
        proceed();
    }

    private void refuse(Wanted refused) {
        Loss loss = lease.ended();
        Loss told = loss == null ? Losses.of(Loss.Reason.RELEASED, "") : loss;
        refused.fail(() -> new LeaseLostException(lease.resources(), told));
    }

    /** S-L3: unknown is tried again until the deadline. */
    private void retry() {
        if (isAutomatic()) {
            long pause = cluster.options().nodeTimeout().toNanos() / 4;
            schedule(Duration.ofNanos(pause + cluster.randomNanos(pause)), this::extendNow);
        }
    }

    private void schedule(Duration delay, Runnable step) {
        if (lease.ended() == null) {
            next.schedule(delay, step);
        }
    }

    /** Extends by so much more than the nodes still keep the grant. */
    CompletableFuture<Duration> extendBy(Duration added) {
        OptionRules.atLeast("added", added, Duration.ofMillis(1));
        OptionRules.atMost("added", added, "maxTtl", cluster.options().maxTtl());
        return extend(lease.remaining().plus(lease.drift()).plus(added));
    }
}
