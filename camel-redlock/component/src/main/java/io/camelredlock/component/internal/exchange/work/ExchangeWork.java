// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.work;

import io.camelredlock.component.internal.exchange.activity.Lanes;
import io.camelredlock.component.internal.exchange.completion.WorkEnd;
import io.camelredlock.component.internal.exchange.copies.CopyUnitOfWork;
import io.camelredlock.component.internal.exchange.copies.ExchangeLineage;
import io.camelredlock.component.internal.exchange.copies.LateCopy;
import io.camelredlock.component.internal.exchange.copies.ParallelParts;
import io.camelredlock.component.internal.exchange.copies.StepInProgress;
import io.camelredlock.component.internal.exchange.copies.UnitReference;
import io.camelredlock.component.internal.exchange.hold.HoldingExchange;
import io.camelredlock.component.internal.exchange.hold.TransactionHolds;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.camel.AsyncCallback;
import org.apache.camel.Exchange;
import org.apache.camel.SafeCopyProperty;
import org.apache.camel.spi.UnitOfWork;
import org.jspecify.annotations.Nullable;

/**
 * All that we know of one exchange. Like its exchange, it is used by one thread at a time.
 *
 * <p>It is a safe-copy property, which {@code removeProperties} leaves alone. Camel calls {@link #safeCopy} whenever it
 * copies the exchange, so each copy begins with what its original knew at that moment, including the step that has made
 * it. Camel does the same when it copies results back, so {@link #reclaim} puts this object in place again after a
 * step. All values are immutable or thread-safe, because copies share them. The fields fall into three groups:
 *
 * <pre>
 * the field tells                a copy       when results come back, the original
 * where the exchange stands      inherits it  keeps its own, because it is back where it was
 * what has happened to its work  inherits it  takes the copy's over, and loses no lease or outcome of its own
 * something of this very object  lacks it     keeps its own
 * </pre>
 *
 * <p>An exchange with leases also has a plain property of the same name. It reaches the new exchanges into which the
 * application copies all properties, and its absence shows that a step has removed them.
 */
public final class ExchangeWork implements SafeCopyProperty {

    private static final String NAME = "CamelRedlockWork";

    /** The value of the plain property. Copies share it, so it notes the step itself. */
    private record Shown(ExchangeWork work, @Nullable StepInProgress step) {}

    record PastFailure(@Nullable Object caught) {}

    // Where the exchange stands.

    /** The innermost step of the exchange. Outside its steps, it is the step that has made the exchange. */
    private @Nullable StepInProgress step;

    /** The holders of the exchange whose code has called this new one, if that has sent or lost a lock. */
    private List<HoldingExchange> ofCaller = List.of();

    /**
     * Collects the copies that have sent a lock to a queue from this unit of work. A failed attempt of a fail-over does
     * that, and the next attempt inherits nothing from it, but must still find that lock before it asks again.
     */
    private @Nullable Set<HoldingExchange> sendersInUnit;

    /** The parallel step that has made the exchange, if its parts share the unit of work. */
    private @Nullable ParallelParts parts;

    /** Keeps the completions while the exchange runs beside others in one unit of work. */
    private @Nullable CopyUnitOfWork ownUnit;

    // These fields record the course of its work.

    /** The exchanges whose leases this one sees: first itself, and then its originals. */
    private List<HoldingExchange> holders = List.of();

    /** The work under ticks and keys whose outcome is open. */
    private List<WorkEnd> outcomes = List.of();

    /** The locks that the transaction of the exchange's thread kept at its last step there. */
    TransactionHolds.@Nullable Caller kept;

    Lanes.Trail trail = Lanes.Trail.NONE;
    ReportedLosses reportedLosses = ReportedLosses.NONE;

    /** The failure that an error handler has dealt with, after which the route has continued. */
    @Nullable
    PastFailure pastFailure;

    /** The locks for which the message has a hand-over string. */
    private volatile List<String> handedOver = List.of();

    /** Whether an {@link Error} of a step becomes a failure of the exchange. */
    private boolean failsOnError;

    /** This guard catches an Error of the present step behind a clustered poller. Only {@code steps} knows its type. */
    public @Nullable Object errorGuard;

    /** The fencing token with which a RedlockLeadershipPolicy has last admitted the exchange. */
    public @Nullable Long term;

    // Only of this object.

    /** The id of the route that has refused the exchange before its first step, because it does not lead. */
    public @Nullable String refusedBy;

    /** The unit of work of the last step. */
    private UnitReference unit = UnitReference.to(null);

    /** The work of other exchanges that ends with this one. */
    private WorkEnd.@Nullable Batch endingParts;

    private ExchangeWork() {}

    /** Returns null if we have had nothing to note of the exchange, as in a context without leases or leaders. */
    public static @Nullable ExchangeWork find(Exchange exchange) {
        ExchangeWork own = attachedTo(exchange);
        if (own == null && exchange.getProperty(NAME) instanceof Shown shown) {
            own = shown.work().copy();
            own.step = shown.step();
            own.attach(exchange);
        }
        return own;
    }

    public static ExchangeWork of(Exchange exchange) {
        ExchangeWork own = find(exchange);
        if (own == null) {
            own = new ExchangeWork();
            own.attach(exchange);
        }
        return own;
    }

    private static @Nullable ExchangeWork attachedTo(Exchange exchange) {
        // Camel passes a missing value to the type converter, which a stopped context has lost.
        return exchange.getContext().getTypeConverter() == null
                ? null
                : exchange.getExchangeExtension().getSafeCopyProperty(NAME, ExchangeWork.class);
    }

    private void attach(Exchange exchange) {
        exchange.getExchangeExtension().setSafeCopyProperty(NAME, this);
        show(exchange);
    }

    private void show(Exchange exchange) {
        if (!holders.isEmpty()) {
            exchange.setProperty(NAME, new Shown(this, step));
        } else if (exchange.hasProperties()) {
            exchange.removeProperty(NAME);
        }
    }

    /** Whether a step has removed the properties of an exchange with leases. */
    static boolean wereCleared(Exchange exchange) {
        return exchange.getProperty(NAME) == null && !holdersOf(exchange).isEmpty();
    }

    /** Each send to a queue begins with a copy, so this also prepares the {@link QueueFollower}s for it. */
    @Override
    public SafeCopyProperty safeCopy() {
        for (int i = 0; i < holders.size(); i++) {
            UnitOfWork theirs = holders.get(i).activity.unit();
            holders.get(i).follower.beforeCopy(theirs, CopyUnitOfWork.isSameUnit(theirs, unit.get()));
        }
        return copy();
    }

    private ExchangeWork copy() {
        ExchangeWork copy = new ExchangeWork();
        copy.step = step;
        copy.ofCaller = ofCaller;
        copy.sendersInUnit = sendersInUnit;
        copy.parts = parts;
        copy.ownUnit = ownUnit;
        copy.learnFrom(this);
        return copy;
    }

    /** Takes this exchange back after a step, which may have replaced the properties with those of another one. */
    void reclaim(Exchange exchange) {
        ExchangeWork found = find(exchange);
        if (found != this) {
            if (found != null) {
                learnFrom(found);
            }
            attach(exchange);
        }
    }

    /**
     * Takes over what the other exchange knows. That is a copy of this one, whose values are newer, or a stranger that
     * a step has polled, which knows nothing of this one. So an absent value never replaces one on which safety
     * depends, and the lists keep their open entries. The trail, the hand-over and the guard describe the thread and
     * the message, which have come from the other exchange.
     */
    private void learnFrom(ExchangeWork other) {
        holders = merge(other.holders, holders, HoldingExchange::isOpen);
        outcomes = merge(other.outcomes, outcomes, WorkEnd::isOpen);
        kept = other.kept != null ? other.kept : kept;
        trail = other.trail;
        reportedLosses = other.reportedLosses.isEmpty() ? reportedLosses : other.reportedLosses;
        pastFailure = other.pastFailure != null ? other.pastFailure : pastFailure;
        handedOver = other.handedOver;
        failsOnError |= other.failsOnError;
        errorGuard = other.errorGuard;
        term = other.term != null ? other.term : term;
    }

    private static <T> List<T> merge(List<T> first, List<T> second, Predicate<T> isStillNeeded) {
        return second.isEmpty() || first.containsAll(second)
                ? first
                : Stream.concat(first.stream(), second.stream().filter(isStillNeeded))
                        .distinct()
                        .toList();
    }

    /** Whether the steps of the exchange must be recorded, because it or an original has to do with leases. */
    boolean isNearLeases() {
        return step != null
                || ownUnit != null
                || parts != null
                || !holders.isEmpty()
                || (sendersInUnit != null && !sendersInUnit.isEmpty());
    }

    /** Begins a step, and returns it. Its end puts the exchange back where it was before. */
    StepInProgress enter(StepInProgress.Kind kind, Exchange exchange) {
        unit = unit.is(exchange.getUnitOfWork()) ? unit : UnitReference.to(exchange.getUnitOfWork());
        StepInProgress begun = StepInProgress.begin(kind, exchange, unit, step);
        moveTo(begun, exchange);
        return begun;
    }

    void moveTo(@Nullable StepInProgress next, Exchange exchange) {
        step = next;
        show(exchange);
    }

    @Nullable
    StepInProgress step() {
        return step;
    }

    /** Returns the innermost step of the exchange itself. Null between its outermost steps. */
    static @Nullable StepInProgress stepOf(Exchange exchange) {
        ExchangeWork work = find(exchange);
        return work != null && work.step != null && work.step.isOf(exchange) ? work.step : null;
    }

    /** Notes that nobody waits for the copy, and returns the step that is sending it away, if any. */
    @Nullable
    StepInProgress cutOff(Exchange copy) {
        StepInProgress cut = StepInProgress.cutOff(step, copy);
        moveTo(cut, copy);
        return cut.beforeCut();
    }

    ExchangeLineage lineage(Exchange exchange) {
        return ExchangeLineage.of(exchange, step);
    }

    public static ExchangeLineage lineageOf(Exchange exchange) {
        ExchangeWork work = find(exchange);
        return ExchangeLineage.of(exchange, work == null ? null : work.step);
    }

    List<HoldingExchange> holders() {
        return holders;
    }

    static List<HoldingExchange> holdersOf(Exchange exchange) {
        ExchangeWork work = find(exchange);
        return work == null ? List.of() : work.holders;
    }

    void addHolder(HoldingExchange own, Exchange exchange) {
        holders = Stream.concat(Stream.of(own), holders.stream().filter(HoldingExchange::isOpen))
                .toList();
        show(exchange);
    }

    void forgetHolders(Predicate<HoldingExchange> isNeedless) {
        holders = holders.stream().filter(isNeedless.negate()).toList();
    }

    /** Forgets the newest holders whose leases have ended. Older ones tell a copy that it is unprotected. */
    void forgetEndedHolders(Exchange exchange) {
        holders = holders.stream().dropWhile(holder -> !holder.isOpen()).toList();
        show(exchange);
    }

    List<HoldingExchange> ofCaller() {
        return ofCaller;
    }

    /** Lets this new exchange count as a copy that the running step of the caller has made, but without its leases. */
    void calledBy(ExchangeWork caller) {
        step = caller.step;
        ofCaller = Stream.concat(
                        caller.holders.stream(), caller.ofCaller.stream().filter(HoldingExchange::isOpen))
                .toList();
    }

    /** Lets the exchange and its later copies find the locks that a copy from the next step sends to a queue. */
    void expectSendersInUnit() {
        sendersInUnit = Objects.requireNonNullElseGet(sendersInUnit, ConcurrentHashMap::newKeySet);
    }

    /** Notes who has sent this exchange to a queue. */
    void sentBy(HoldingExchange sender) {
        if (sendersInUnit != null && sendersInUnit.add(sender)) {
            sendersInUnit.removeIf(earlier -> !earlier.equals(sender) && !earlier.uses.hasOpenSender());
        }
    }

    /** Returns the exchanges among which there may be a sender that waits for this one. */
    Stream<HoldingExchange> possibleSenders(Exchange exchange) {
        Stream<HoldingExchange> inUnit = sendersInUnit == null
                ? Stream.empty()
                : sendersInUnit.stream()
                        .filter(sender ->
                                !holders.contains(sender) && sender.activity.runsAloneIn(exchange.getUnitOfWork()));
        return Stream.concat(Stream.concat(holders.stream(), ofCaller.stream()), inUnit);
    }

    static List<WorkEnd> outcomesOf(Exchange exchange) {
        ExchangeWork work = find(exchange);
        return work == null ? List.of() : work.outcomes;
    }

    void addOutcome(WorkEnd outcome) {
        outcomes = Stream.concat(outcomes.stream().filter(WorkEnd::isOpen), Stream.of(outcome))
                .toList();
    }

    WorkEnd.Batch endingParts() {
        endingParts = Objects.requireNonNullElseGet(endingParts, WorkEnd.Batch::new);
        return endingParts;
    }

    /** Begins a parallel step whose parts share the unit of work of the whole. Returns the callback for that step. */
    public static AsyncCallback beginParallelParts(Exchange whole, AsyncCallback callback) {
        UnitOfWork shared = whole.getUnitOfWork();
        if (shared == null) {
            return callback;
        }
        ExchangeWork work = of(whole);
        ParallelParts around = work.parts;
        ParallelParts run = new ParallelParts(whole, work.ownUnit(whole));
        work.parts = run;
        if (!work.holders.isEmpty()) {
            whole.getExchangeExtension().setUnitOfWork(CopyUnitOfWork.forSeveralThreads(whole));
        }
        return done -> {
            work.reclaim(whole);
            work.parts = around;
            whole.getExchangeExtension().setUnitOfWork(shared);
            run.endStep();
            callback.done(done);
        };
    }

    /** Notes that the exchange is a copy that code has made, and enters a route in its original's unit of work. */
    void beginLateCopy(Exchange copy) {
        CopyUnitOfWork outer = ownUnit(copy);
        if (outer == null || !outer.isOf(copy)) {
            parts = null;
            ownUnit = new CopyUnitOfWork(copy, new LateCopy(step, outer), true);
        }
    }

    /** Gives a late copy the timers with which it watches the end of its original. */
    void watchLateCopyWith(Supplier<CamelEngine> timers) {
        if (ownUnit != null && ownUnit.receiver() instanceof LateCopy late) {
            late.watchWith(timers);
        }
    }

    /**
     * Returns the stand-in of a parallel part or late copy, which its own copies share. Null for other exchanges. It
     * first creates that of a new part, and drops one that the exchange has inherited from another unit of work.
     */
    @Nullable
    CopyUnitOfWork ownUnit(Exchange exchange) {
        if (parts != null && parts.hasPart(exchange) && (ownUnit == null || !ownUnit.isRunningFor(parts))) {
            ownUnit = new CopyUnitOfWork(exchange, parts, false);
        } else if (ownUnit != null && !ownUnit.isRunningIn(exchange.getUnitOfWork())) {
            ownUnit = null;
        }
        return ownUnit;
    }

    /** Whether the exchange is a parallel part or a late copy, or a copy that one of those has made. */
    public static boolean runsBesideOthers(Exchange exchange) {
        ExchangeWork work = find(exchange);
        return work != null && (work.ownUnit != null || work.parts != null);
    }

    /** Gives a parallel part or late copy its own completions. Call this before you add one that ends a lease. */
    public static void beforeLease(Exchange exchange) {
        ExchangeWork work = find(exchange);
        if (work != null && work.ownUnit != null && exchange.getUnitOfWork() == null) {
            // This is the copy of an enrich, whose completions go to the exchange in that step. So that needs its own.
            work.ownUnit.installInStep();
        }
        CopyUnitOfWork own = work == null ? null : work.ownUnit(exchange);
        if (own != null) {
            exchange.getExchangeExtension().setUnitOfWork(own.unit());
        }
    }

    /** Any thread may ask this of an exchange that waits in a queue. */
    public static List<String> handedOverBy(Exchange exchange) {
        ExchangeWork work = attachedTo(exchange);
        return work == null ? List.of() : work.handedOver;
    }

    public void noteHandedOver(List<String> names) {
        handedOver = names;
    }

    public static boolean failsOnError(Exchange exchange) {
        ExchangeWork work = find(exchange);
        return work != null && work.failsOnError;
    }

    public boolean failsOnError() {
        return failsOnError;
    }

    public void failOnError() {
        failsOnError = true;
    }
}
