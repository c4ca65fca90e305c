// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.copies;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.jspecify.annotations.Nullable;

/**
 * The chain of steps that copied an exchange from its originals. It tells whether those originals wait for the
 * exchange, because only then may it enter a lock that they still work under. Any thread may ask it, because it does
 * not touch the exchange again.
 *
 * <pre>
 * A splits into the parts P and Q, and taps T   within A   keeps pace with A   keeps pace with Q
 * P                                             yes        yes                 yes
 * T                                             no         no                  no
 * A itself                                      yes        yes                 yes
 * </pre>
 *
 * @param origins the step that made the exchange, the step that made its original, and so on
 * @param isLateCopy whether it is a {@link LateCopy} in one of its steps, whose original had a recorded step
 */
public record ExchangeLineage(
        String exchangeId, List<StepInProgress> origins, UnitReference unit, boolean isLateCopy, Thread thread) {

    /** Returns the lineage of Java code that no step has called. */
    public static ExchangeLineage ofThread() {
        return new ExchangeLineage("", List.of(), UnitReference.to(null), false, Thread.currentThread());
    }

    /** Returns the lineage of an exchange that carries this step. */
    public static ExchangeLineage of(Exchange exchange, @Nullable StepInProgress carried) {
        List<StepInProgress> origins = new ArrayList<>(2);
        StepInProgress step = StepInProgress.originOf(carried, exchange);
        boolean isLateCopy = step != null && step.hasLentUnitTo(exchange) && !step.equals(carried);
        while (step != null) {
            origins.add(step);
            step = step.hasStopped() ? null : step.origin();
        }
        return new ExchangeLineage(
                exchange.getExchangeId(),
                origins,
                UnitReference.to(exchange.getUnitOfWork()),
                isLateCopy,
                Thread.currentThread());
    }

    /**
     * Whether each step between the original with this id and the exchange waits for its copy. If that original has no
     * recorded step, all recorded ones count. It may block for up to a second.
     */
    public boolean isAwaitedBy(@Nullable Object originalId) {
        for (StepInProgress step : origins) {
            settle(step::equals);
            if (!step.waitsFor(thread)) {
                return false;
            }
            if (step.exchangeId().equals(originalId)) {
                break;
            }
        }
        return true;
    }

    /** Blocks until it is known whether the steps between the holder and this exchange wait for their copies. */
    public ExchangeLineage settledSince(ExchangeLineage holder) {
        settle(step -> !holder.origins.contains(step));
        return this;
    }

    private void settle(Predicate<StepInProgress> chosen) {
        origins.stream().filter(chosen).filter(StepInProgress::isUndecided).forEach(StepInProgress::settle);
    }

    /** Returns the innermost step that does not wait for its copy, and so has sent it away. */
    private Optional<StepInProgress> innermostSendAway() {
        return origins.stream().filter(step -> !step.waitsFor(thread)).findFirst();
    }

    /**
     * Whether this exchange and the other one still run as one flow: no step has sent this one away since their
     * lineages parted. It need not be a copy of the other, because the original inherits the lock that its
     * {@code enrich} or its part has acquired.
     */
    public boolean keepsPaceWith(ExchangeLineage other) {
        return innermostSendAway().map(other.origins::contains).orElse(true);
    }

    /** Returns the id of the exchange and, if it is a part, those of the wholes around it. */
    public Stream<String> withWholes() {
        return Stream.concat(
                Stream.of(exchangeId),
                origins.stream().takeWhile(StepInProgress::makesParts).map(StepInProgress::exchangeId));
    }

    /** Whether it is the other exchange, or a copy for which that one waits. */
    public boolean isWithin(ExchangeLineage other) {
        return isWithin(other.exchangeId::equals);
    }

    /** The same for any exchange with such an id. */
    public boolean isWithin(Predicate<String> id) {
        return id.test(exchangeId)
                || origins.stream()
                        .takeWhile(step -> step.waitsFor(thread))
                        .anyMatch(step -> id.test(step.exchangeId()));
    }
}
