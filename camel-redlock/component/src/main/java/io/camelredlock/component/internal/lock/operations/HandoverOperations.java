// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.operations;

import io.camelredlock.component.HandoverRefusedException;
import io.camelredlock.component.HandoverRefusedException.Reason;
import io.camelredlock.component.LockNotHeldException;
import io.camelredlock.component.internal.exchange.hold.Hold;
import io.camelredlock.component.internal.exchange.hold.LockPurpose;
import io.camelredlock.component.internal.exchange.work.ExchangeWork;
import io.camelredlock.component.internal.exchange.work.SeenHolds;
import io.camelredlock.component.internal.lock.common.ComponentLocks;
import io.camelredlock.component.internal.lock.common.ExchangeResumer;
import io.camelredlock.component.internal.lock.common.LockRules;
import io.camelredlock.component.internal.lock.common.LockSettings;
import io.camelredlock.component.internal.lock.common.LockStepParameters;
import io.camelredlock.component.internal.lock.common.ResultHeaders;
import io.camelredlock.component.internal.lock.common.StepResult;
import io.camelredlock.component.internal.lock.waits.HandoverWait;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Loss;
import io.camelredlock.core.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePattern;
import org.apache.camel.Message;
import org.jspecify.annotations.Nullable;

/**
 * The steps handover and adopt, by which a lock follows a message to another process without becoming free in between.
 * Never blocks. Apart from removing the hand-over header, only the returned result changes the exchange.
 */
record HandoverOperations(ComponentLocks locks, LockSettings settings) {

    /** A running attempt to adopt, with all resources of its string. */
    record Adoption(List<String> resources, CompletableFuture<Lease> lease) {

        @SuppressWarnings("FutureReturnValueIgnored") // a failed adoption has nothing to release
        void giveUp() {
            lease.thenAccept(Lease::releaseAsync);
        }
    }

    /** Ends the lease in this process and puts the hand-over string into the message. */
    StepResult.Pending handOver(LockStepParameters call, Exchange exchange) throws LockNotHeldException {
        Hold lock = locks.require(call.resources(), exchange);
        LockRules.refuseHandover(lock);
        LockRules.refusePart(call.resources(), lock);
        if (call.handoverTtl() != null) { // a header may have set it
            LockRules.checkHandoverTtl(call.handoverTtl().toMillis(), locks.redlock());
        }
        Duration ttl = Objects.requireNonNullElse(call.handoverTtl(), call.ttl(locks.redlock()));
        HandoverWait wait = new HandoverWait(locks, lock, ttl, waitForRedis(call, exchange), exchange);
        return new StepResult.Pending(
                wait.attempt().handle((text, failure) -> given -> {
                    if (failure != null) {
                        throw ExchangeResumer.cause(failure);
                    }
                    SeenHolds.forget(lock, given);
                    ExchangeWork.of(given).noteHandedOver(lock.names());
                    ResultHeaders.begin(given, lock.lease().resources());
                    put(text, call.handoverHeader(), given.getMessage());
                }),
                wait::cancel);
    }

    /**
     * Returns how long the hand-over waits for nodes that do not answer. Somebody awaits the reply to an InOut
     * exchange, so that waits only if the step says for how long.
     */
    private Duration waitForRedis(LockStepParameters call, Exchange exchange) {
        boolean isAwaited = exchange.getPattern() == ExchangePattern.InOut;
        return Objects.requireNonNullElse(
                call.timeout(),
                isAwaited ? Duration.ZERO : locks.redlock().options().timeout());
    }

    /** Continues a handed-over lease as a lock of this exchange. */
    StepResult.Pending adopt(LockStepParameters call, Exchange exchange) {
        checkedRequest(call, exchange);
        Adoption adoption;
        try {
            adoption = beginAdoption(
                    call, exchange.getMessage(), locks.redlock().options().timeout());
        } finally {
            // The string must reach neither other systems nor later steps.
            exchange.getMessage().removeHeader(call.handoverHeader());
        }
        return new StepResult.Pending(
                adoption.lease().handle((lease, failure) -> adopted(call, lease, failure)), adoption::giveUp);
    }

    /**
     * Returns the step's request. It refuses a step that could not hold the lease, before that step uses up the
     * hand-over string.
     */
    LeaseRequest checkedRequest(LockStepParameters call, Exchange exchange) {
        LeaseRequest request = call.request(locks.redlock(), settings);
        locks.redlock().check(request);
        LockRules.refuseScopeOfOneCall(settings, exchange);
        return request;
    }

    private static void put(String text, String header, Message message) {
        if (header.isEmpty()) {
            message.setBody(text);
        } else {
            message.setHeader(header, text);
        }
    }

    private static String read(String header, Message message) {
        Object carried = header.isEmpty() ? message.getBody() : message.getHeader(header);
        String text = Objects.requireNonNull(message.getExchange())
                .getContext()
                .getTypeConverter()
                .convertTo(String.class, carried);
        if (text == null || text.isBlank()) {
            String place = header.isEmpty() ? "the body" : "header " + header;
            throw new HandoverRefusedException(Reason.MISSING, "there is no hand-over string in " + place, null);
        }
        return text;
    }

    /**
     * Begins to adopt the lease whose hand-over string the message carries.
     *
     * @param forAdmission how long to wait until a roll call has admitted this member
     * @throws HandoverRefusedException if the string is missing, damaged, foreign or of another lock
     */
    Adoption beginAdoption(LockStepParameters call, Message message, Duration forAdmission) {
        String text = read(call.handoverHeader(), message);
        List<String> names = new ArrayList<>();
        try {
            CompletableFuture<Lease> lease = locks.redlock().adoptAsync(text, handed -> {
                handed.resources().forEach(resource -> names.add(resource.name()));
                return holdingAs(call, handed).timeout(forAdmission);
            });
            return new Adoption(List.copyOf(names), lease);
        } catch (IllegalArgumentException refused) {
            throw new HandoverRefusedException(
                    names.isEmpty() ? Reason.UNREADABLE : Reason.FOREIGN,
                    String.valueOf(refused.getMessage()),
                    refused);
        }
    }

    private LeaseRequest holdingAs(LockStepParameters call, LeaseRequest handed) {
        List<Resource> named = call.resources().stream().map(Resource::lock).toList();
        if (!handed.resources().containsAll(named)) {
            throw new HandoverRefusedException(
                    Reason.OTHER_RESOURCE, "it holds " + handed.resources() + ", not " + named, null);
        }
        LeaseRequest request = call.request(locks.redlock(), settings);
        return handed.autoExtend(request.autoExtend())
                .maxHold(request.maxHold())
                .ttl(call.ttl() != null ? call.ttl() : handed.ttl());
    }

    StepResult adopted(LockStepParameters call, @Nullable Lease lease, @Nullable Throwable failure) {
        return exchange -> {
            if (lease != null) {
                Hold lock = locks.register(lease, LockPurpose.lock(lease), settings);
                locks.prolongDoubtFor(exchange, lock);
                ComponentLocks.give(lock, call.resources(), exchange);
                ExchangeWork.of(exchange).noteHandedOver(List.of());
                return;
            }
            ResultHeaders.notAcquired(exchange, call.resources());
            Exception cause = ExchangeResumer.cause(failure == null ? new IllegalStateException("no lease") : failure);
            if (!(cause instanceof LeaseLostException gone)) {
                throw cause;
            }
            if (settings.isFailIfNotAcquired()) {
                throw refused(call, gone);
            }
        };
    }

    private HandoverRefusedException refused(LockStepParameters call, LeaseLostException gone) {
        boolean taken = gone.loss().reason() == Loss.Reason.TAKEN_OVER;
        String cause = taken
                ? " has another holder, which adopted or acquired it"
                : " is no longer held: it was adopted and released, or not adopted in time,"
                        + " or Redis has lost it in a fail-over or restart";
        return new HandoverRefusedException(taken ? Reason.TAKEN : Reason.EXPIRED, call.resources() + cause, gone);
    }
}
