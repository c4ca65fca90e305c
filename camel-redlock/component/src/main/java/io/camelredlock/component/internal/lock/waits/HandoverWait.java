// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.waits;

import io.camelredlock.component.internal.exchange.hold.Hold;
import io.camelredlock.component.internal.lock.common.ComponentLocks;
import io.camelredlock.component.internal.lock.common.ExchangeResumer;
import io.camelredlock.component.internal.support.camel.RouteStopState;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Verification;
import io.camelredlock.core.spi.Vote;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.support.ExchangeHelper;
import org.jspecify.annotations.Nullable;

/**
 * One hand-over, which is repeated while too few nodes confirm it. Thread-safe.
 *
 * <p>A running attempt cannot be given up: if it succeeded later, it would end a lease that the exchange believes it
 * still holds. An attempt on silent nodes is also slow, and could outlast the lease. So after a failure, a timer only
 * verifies the lease, which it may stop doing at any moment, and makes the next attempt when the nodes answer.
 */
public final class HandoverWait {

    private static final Duration LOOK_INTERVAL = Duration.ofMillis(100);

    private final ComponentLocks locks;
    private final CamelEngine engine;
    private final Hold lock;
    private final Duration ttl;
    private final long giveUpNanos;
    private final CamelContext context;
    private final @Nullable Route route;
    private final @Nullable String sourceId;

    /** The part of the lease that is left to the route's error handler. */
    private final Duration reserve;

    private volatile boolean cancelled;

    public HandoverWait(ComponentLocks locks, Hold lock, Duration ttl, Duration timeout, Exchange exchange) {
        this.locks = locks;
        this.engine = locks.engine();
        this.lock = lock;
        this.ttl = ttl;
        this.giveUpNanos = engine.redlock().ticker().nanos() + timeout.toNanos();
        this.context = exchange.getContext();
        this.route = ExchangeHelper.getRoute(exchange);
        this.sourceId = exchange.getFromRouteId();
        // A shorter ttl applies from the first attempt on, even if that fails.
        this.reserve = Collections.min(List.of(ttl, lock.watch().remaining())).dividedBy(5);
    }

    /** Returns the hand-over string, or the failure of the last attempt. It may complete on the timer thread. */
    public CompletionStage<String> attempt() {
        return lock.handOver(ttl)
                .exceptionallyCompose(failure -> awaitNodes(failure)
                        .thenCompose(answer -> answer ? attempt() : CompletableFuture.failedFuture(failure)));
    }

    public void cancel() {
        cancelled = true;
    }

    /** Completes with whether to make another attempt. */
    private CompletionStage<Boolean> awaitNodes(Throwable failure) {
        if (!(ExchangeResumer.cause(failure) instanceof QuorumUnreachableException)) {
            return CompletableFuture.completedFuture(false);
        }
        List<Route> routes = Stream.of(route, sourceId == null ? null : context.getRoute(sourceId))
                .filter(Objects::nonNull)
                .toList();
        CompletableFuture<Boolean> answer = locks.untilStop(new CompletableFuture<>());
        look(routes, CompletableFuture.completedFuture(false), answer);
        return answer.exceptionally(_ -> false);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the look completes the answer
    private void look(List<Route> routes, CompletableFuture<Boolean> probe, CompletableFuture<Boolean> answer) {
        if (lock.watch().hasEnded()) {
            answer.complete(true); // the attempt reports the loss
        } else if (isOver(routes)) {
            answer.complete(false);
        } else if (probe.getNow(false)) {
            answer.complete(true);
        } else {
            CompletableFuture<Boolean> next = probe.isDone() ? probe() : probe;
            try {
                engine.timers()
                        .schedule(() -> look(routes, next, answer), LOOK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException engineClosed) {
                answer.complete(false);
            }
        }
    }

    private boolean isOver(List<Route> routes) {
        return cancelled
                || engine.redlock().ticker().nanos() - giveUpNanos >= 0
                || lock.watch().remaining().compareTo(reserve.plus(LOOK_INTERVAL)) <= 0
                || context.isStopping()
                || routes.stream().anyMatch(RouteStopState::isDue);
    }

    private CompletableFuture<Boolean> probe() {
        return lock.lease()
                .verifyAsync()
                .handle((seen, failure) -> failure == null && isAnswered(seen))
                .toCompletableFuture();
    }

    /**
     * Whether the lease is confirmed, or all nodes have answered. A new master confirms a lease only after an
     * extension, so even its refusal is worth an attempt.
     */
    private static boolean isAnswered(Verification seen) {
        return seen.isHeld() || seen.votes().stream().noneMatch(vote -> vote.kind() == Vote.Kind.UNANSWERED);
    }
}
