// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.operations;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.component.internal.lock.common.CallersThread;
import io.camelredlock.component.internal.lock.common.ComponentLocks;
import io.camelredlock.component.internal.lock.common.ExchangeResumer;
import io.camelredlock.component.internal.lock.common.LockSettings;
import io.camelredlock.component.internal.lock.common.LockStepParameters;
import io.camelredlock.component.internal.lock.common.ResultHeaders;
import io.camelredlock.component.internal.lock.common.StepResult;
import io.camelredlock.component.internal.lock.operations.HandoverOperations.Adoption;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.core.spi.Waiting;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import org.apache.camel.Exchange;
import org.apache.camel.Message;
import org.jspecify.annotations.Nullable;

/**
 * The step adoptOrAcquire for one exchange: one attempt to adopt, and then an ordinary {@link AcquireOperation}.
 *
 * <p>The adoption is never repeated. An unanswered attempt may have swapped the token, and its undo may still arrive,
 * so the acquisition waits for those keys as for any other holder.
 */
final class AdoptOrAcquireOperation {

    /**
     * How long the adoption waits for a roll call to admit this member. A longer wait belongs to the acquisition, which
     * a stop can end.
     */
    private static final Duration FOR_ADMISSION = Duration.ofSeconds(3);

    private final ComponentLocks locks;
    private final LockSettings settings;
    private final CallersThread thread;
    private final HandoverOperations handing;
    private final LockStepParameters call;
    private final Exchange exchange;
    private final long beganNanos;

    AdoptOrAcquireOperation(
            ComponentLocks locks,
            LockSettings settings,
            CallersThread thread,
            LockStepParameters call,
            Exchange exchange) {
        this.locks = locks;
        this.settings = settings;
        this.thread = thread;
        this.handing = new HandoverOperations(locks, settings);
        this.call = call;
        this.exchange = exchange;
        this.beganNanos = locks.redlock().ticker().nanos();
    }

    StepResult.Pending begin() {
        exchange.getMessage().removeHeader(RedlockConstants.ADOPTED);
        Duration timeout = handing.checkedRequest(call, exchange).timeout();
        Adoption adoption =
                handing.beginAdoption(call, exchange.getMessage(), Collections.min(List.of(timeout, FOR_ADMISSION)));
        try {
            if (thread.await(adoption.lease())) {
                return after(adoption, Waiting.get(adoption.lease()), null);
            }
            return new StepResult.Pending(adoption.lease()
                    .handleAsync((lease, failure) -> after(adoption, lease, failure), thread::continueElsewhere)
                    .thenCompose(StepResult.Pending::stage));
        } catch (ExecutionException failed) {
            return after(adoption, null, failed);
        } catch (InterruptedException interrupted) {
            adoption.giveUp();
            Thread.currentThread().interrupt();
            return new StepResult.Pending(CompletableFuture.failedFuture(interrupted));
        }
    }

    private StepResult.Pending after(Adoption adoption, @Nullable Lease lease, @Nullable Throwable failure) {
        StepResult.Pending next = failure != null && fallsBackToAcquire(ExchangeResumer.cause(failure))
                ? acquire(adoption)
                : StepResult.Pending.done(handing.adopted(call, lease, failure));
        return new StepResult.Pending(next.stage().thenApply(result -> reported(result, lease != null)), next.cancel());
    }

    private static boolean fallsBackToAcquire(Exception failure) {
        return failure instanceof LeaseLostException
                || failure instanceof QuorumUnreachableException
                || failure instanceof TakeoverPendingException;
    }

    private StepResult.Pending acquire(Adoption adoption) {
        LockStepParameters all = call.withResources(adoption.resources());
        if (!locks.isStarted()) {
            throw new RejectedExecutionException("stopped while waiting for lock " + SafeText.line(all.resources()));
        }
        LeaseRequest request = all.request(locks.redlock(), settings);
        if (!request.timeout().isZero()) { // zero means a step that never waits, so the rest must stay above it
            Duration left =
                    request.timeout().minusNanos(locks.redlock().ticker().nanos() - beganNanos);
            request = request.timeout(Duration.ofMillis(Math.max(1, left.toMillis())));
        }
        return new AcquireOperation(locks, settings, thread).acquire(all, request, exchange);
    }

    /**
     * Adds to the result whether the lease was adopted, and removes the hand-over string once the exchange has the
     * lock. A message without the lock keeps its string, so that an error handler can send it to this step again.
     */
    private StepResult reported(StepResult result, boolean isAdopted) {
        return resumed -> {
            Message message = resumed.getMessage();
            try {
                result.applyTo(resumed);
            } finally {
                ResultHeaders.addAdopted(message, call.resources(), isAdopted);
            }
            if (Boolean.TRUE.equals(message.getHeader(RedlockConstants.ACQUIRED))) {
                message.removeHeader(call.handoverHeader());
            }
        };
    }
}
