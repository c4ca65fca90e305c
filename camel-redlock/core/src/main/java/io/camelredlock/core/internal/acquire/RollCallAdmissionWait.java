// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import io.camelredlock.core.RedlockClosedException;
import io.camelredlock.core.TakeoverDelay;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.core.internal.roll.RollCallOutlook;
import io.camelredlock.core.internal.roll.RollCallSender;
import io.camelredlock.core.internal.round.NodeGroup;
import io.camelredlock.core.internal.round.Votes;
import io.camelredlock.core.internal.time.ResettableTimer;
import io.camelredlock.core.spi.Vote;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an attempt back until the roll call has admitted the member, which may then
 * hold locks on the node's present data (S-P2). It sends nothing. Confined to the serial executor of the caller.
 */
final class RollCallAdmissionWait {

    private final NodeGroup nodes;
    private final RollCallSender rollCall;
    private final AcquireContext caller;
    private final BooleanSupplier isClosed;
    private final ResettableTimer next;
    private final long startNanos;
    private final CompletableFuture<Optional<AttemptResult>> refusal = new CompletableFuture<>();

    RollCallAdmissionWait(NodeGroup nodes, RollCallSender rollCall, AcquireContext caller, BooleanSupplier isClosed) {
        this.nodes = nodes;
        this.rollCall = rollCall;
        this.caller = caller;
        this.isClosed = isClosed;
        this.next = new ResettableTimer(nodes.timers(), caller.serial());
        this.startNanos = nodes.timers().nowNotAhead();
    }

    /** Returns the result of an attempt that cannot be made in time, or empty once it can be made. */
    CompletableFuture<Optional<AttemptResult>> run() {
        look();
        return refusal;
    }

    private void look() {
        RollCallOutlook outlook = rollCall.outlook();
        long nowNanos = nodes.timers().nowNotAhead();
        if (isClosed.getAsBoolean() || caller.done().isDone()) {
            refusal.completeExceptionally(new RedlockClosedException());
        } else if (outlook.phase() == RollCallOutlook.Phase.OPEN) {
            refusal.complete(Optional.empty());
        } else if (outlook.phase() == RollCallOutlook.Phase.UNANSWERED
                || rollCall.failure().isPresent()) {
            awaitNode(nowNanos);
        } else {
            awaitMembers(outlook, caller.giveUpNanos() - nowNanos);
        }
    }

    /**
     * Waits for the node's first answer for one {@code nodeTimeout}, as any attempt would. The caller's timeout and
     * {@code retryCount} decide whether another attempt follows.
     */
    private void awaitNode(long nowNanos) {
        long timeoutNanos = nodes.timeout().toNanos();
        if (nowNanos - startNanos < timeoutNanos) {
            next.set(timeoutNanos / 20, this::look);
        } else {
            Vote silent = Votes.unanswered(nodes.name(0), rollCall.failure().orElse("no answer to the roll call"));
            refuse(Votes.none(1).with(0, silent), null);
        }
    }

    private void awaitMembers(RollCallOutlook outlook, long leftNanos) {
        boolean isRunning = outlook.phase() == RollCallOutlook.Phase.RUNNING;
        if (leftNanos > (isRunning ? 0 : outlook.fallBack().toNanos())) {
            next.set(Math.min(leftNanos, nodes.timeout().toNanos() / (isRunning ? 5 : 1)), this::look);
        } else {
            TakeoverDelay delay = outlook.delay(nodes.name(0));
            String message =
                    "acquire of " + caller.request().resources() + ": the wait exceeds the timeout. " + delay.message();
            refuse(Votes.none(1), () -> {
                nodes.metrics().takeoverPending(delay.cause());
                return new TakeoverPendingException(message, delay.remaining(), List.of());
            });
        }
    }

    private void refuse(Votes votes, @Nullable Supplier<TakeoverPendingException> pending) {
        refusal.complete(Optional.of(new AttemptResult(null, votes, nodes.quorum(), 0, pending)));
    }
}
