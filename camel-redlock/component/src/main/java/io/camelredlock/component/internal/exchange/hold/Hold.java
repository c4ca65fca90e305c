// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.hold;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.camelredlock.component.OnLost;
import io.camelredlock.component.RedlockScope;
import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.component.internal.exchange.activity.ExchangeActivity;
import io.camelredlock.component.internal.exchange.activity.Lanes;
import io.camelredlock.component.internal.exchange.completion.WorkEnd;
import io.camelredlock.component.internal.exchange.transaction.WatchedTransaction;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.Loss;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.Release;
import io.camelredlock.core.integration.LeaseWatch;
import io.camelredlock.core.integration.LockCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A lease that routes hold, and its <i>users</i>. <b>A lock, permit or tick is released when its last user has
 * ended</b>, and no other class releases it. The repository releases its keys itself, so their holds only report a
 * loss. Thread-safe.
 *
 * <pre>
 * user                         joins with   leaves
 * an exchange and its blocks   join         at its end, a release step or the end of a block
 * a transaction                keepFor      at its end
 * a call, or an awaited copy   a turn       at the end of that turn
 * </pre>
 *
 * <p>The hold <i>ends</i> when its last exchange leaves, and no further exchange can join it then. The release follows
 * after the other users and {@code minHold}. A borrowed lease is given back instead. A lock with manual scope does not
 * end with its exchanges, but at {@link #release}.
 *
 * <pre>
 * state     reached by                                   isEnded  isLost  hasLostLease
 * open      the acquisition                              no       no      no
 * lost      an expiry, a forced release, or abandon      no       yes     yes
 * ended     the last exchange, release, or a hand-over   yes      no      if it is lost before the release
 * released  the application, on the lease itself         yes      no      no
 * </pre>
 */
public final class Hold {

    /**
     * Where a lease was acquired.
     *
     * @param round names the round of a loop or the part, and is null outside those
     */
    public record Site(
            String exchangeId,
            @Nullable Route route,
            @Nullable String routeId,
            @Nullable String stepId,
            @Nullable String round,
            @Nullable WatchedTransaction transaction,
            boolean isInCompletion) {

        /** Whether the same step runs again in a later round or part. A second call in one round is neither. */
        public boolean isRoundBefore(Site later) {
            return round != null
                    && later.round != null
                    && !round.equals(later.round)
                    && Objects.equals(stepId, later.stepId);
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(Hold.class);

    private final Lease lease;
    private final LeaseWatch watch;
    private final Doubt doubt;
    private final LockPurpose purpose;
    private final HoldRules rules;
    private final Supplier<CamelEngine> engine;

    /** The engine that has granted the lease. Unlike {@link #engine}, it answers after a stop too. */
    private final Redlock redlock;

    private final Runnable onReleased;
    private final ReentryTurns turns;
    private final LockClaim claim;
    private final CommitCheck commitCheck = new CommitCheck();

    /** The entries of all exchanges into a lock with manual scope. The first one outlives its exchange. */
    private final @Nullable ReentryCount manualEntries;

    @GuardedBy("this")
    private final Set<Use> exchanges = new LinkedHashSet<>(2);

    @GuardedBy("this")
    private final List<WatchedTransaction> transactions = new ArrayList<>(0);

    /** Completes when the hold has ended, and no transaction keeps it. */
    private final CompletableFuture<?> unused = new CompletableFuture<>();

    /** Completes when the hold has ended, and minHold is over. */
    private final CompletableFuture<?> idle = new CompletableFuture<>();

    private final CompletableFuture<Release> released = new CompletableFuture<>();
    private volatile Site site = new Site("", null, null, null, null, null, false);
    private volatile @Nullable ExchangeActivity lastToLeave;

    /** The work under a tick, which must be recorded before the release. */
    private volatile @Nullable WorkEnd work;

    private volatile CompletionStage<?> workRecorded = HoldRules.NO_MIN_HOLD;

    /** Set if the lease is borrowed. It takes the place of the release. */
    private volatile @Nullable Runnable giveBack;

    private volatile boolean ended;
    private volatile boolean isReleaseSent;

    /** Set once all queued exchanges have finished before their senders. */
    private volatile boolean watchesSenders;

    /** Set once the loss has failed a step. */
    private volatile boolean lossReported;

    /** Set if we have stopped extending the lease of an open hold. Its users see that as a loss. */
    private volatile boolean abandoned;

    /** Set if work may go on after the users have ended, so that no release is safe. */
    private volatile boolean mustExpire;

    public Hold(
            Lease lease,
            LockPurpose purpose,
            HoldRules rules,
            Supplier<CamelEngine> engine,
            Redlock redlock,
            Runnable onReleased,
            Doubt doubt) {
        this.redlock = redlock;
        this.lease = lease;
        this.watch = LeaseWatch.of(lease);
        this.doubt = doubt;
        this.turns = new ReentryTurns(lease, redlock.ticker()::nanosNotAhead);
        this.claim = new LockClaim(lease, redlock.threadLocks(), engine);
        this.purpose = purpose;
        this.rules = rules;
        this.engine = engine;
        this.onReleased = onReleased;
        this.manualEntries = isManual() ? new ReentryCount(1) : null;
    }

    public Lease lease() {
        return lease;
    }

    /** Shows the state of the lease. The lease's own getters would end a doubt. */
    public LeaseWatch watch() {
        return watch;
    }

    public Doubt doubt() {
        return doubt;
    }

    /** Returns the lease as one on these names only. A lock that a transaction has lent may have more. */
    public Lease leaseOn(List<String> names) {
        return isBorrowed() ? redlock.threadLocks().join(names, List.of(lease)) : lease;
    }

    public LockPurpose purpose() {
        return purpose;
    }

    public List<String> names() {
        return purpose.names();
    }

    public LockClaim claim() {
        return claim;
    }

    public ReentryTurns turns() {
        return turns;
    }

    public Supplier<CamelEngine> engine() {
        return engine;
    }

    public HoldRules rules() {
        return rules;
    }

    public Site site() {
        return site;
    }

    long now() {
        return redlock.ticker().nanos();
    }

    public boolean isManual() {
        return rules.scope() == RedlockScope.manual;
    }

    /** False for permits, ticks, keys, and leases that Java code has passed to the route. */
    public boolean isPlainLock() {
        return purpose.kind() == LockPurpose.Kind.LOCK && !HoldRules.PASSED.equals(rules);
    }

    public boolean covers(List<String> resources) {
        return !isEnded() && names().containsAll(resources);
    }

    public boolean touches(List<String> resources) {
        return !isEnded() && !Collections.disjoint(names(), resources);
    }

    /** Whether the lease is valid or in doubt, or a claim stands in for it. */
    public boolean keepsOthersOut() {
        return !watch.hasEnded() || claim.isActive();
    }

    /** Whether a step of onCompletion has acquired the lease. */
    public boolean isOfCompletion() {
        return site.isInCompletion();
    }

    public Optional<String> route() {
        return Optional.ofNullable(site.routeId());
    }

    public void acquiredAt(Site place) {
        site = place;
        checkAtCommit(place.transaction());
    }

    /** Returns the count of entries for a new user, which begins with these. */
    public ReentryCount entriesFrom(int inherited) {
        return manualEntries != null ? manualEntries : new ReentryCount(inherited);
    }

    /** Adds an exchange to the users. Returns false if the hold has ended. */
    synchronized boolean join(Use exchange) {
        return !ended && exchanges.add(exchange);
    }

    /** Removes an exchange from the users, and ends the hold if that was the last one. Never blocks. */
    void leave(Use exchange) {
        boolean isLast;
        boolean hasOnlySenders;
        synchronized (this) {
            if (!exchanges.remove(exchange)) {
                return;
            }
            lastToLeave = exchange.activity();
            hasOnlySenders = endsWithUsers() && areSendersExcept(null);
            // A tick waits for its senders through its work, which can stop waiting to end a deadlock.
            isLast = hasOnlySenders && (exchanges.isEmpty() || purpose.kind() == LockPurpose.Kind.TICK);
            ended |= isLast;
        }
        if (isLast) {
            releaseWhenUnused();
        } else if (hasOnlySenders && !watchesSenders) {
            watchesSenders = true;
            watch.onLoss(_ -> endSendersAtMaxHold());
        }
    }

    /** Whether the end of the last exchange is still to release the lease. The repository releases its keys itself. */
    boolean endsWithUsers() {
        return !ended && !mustExpire && !isManual() && purpose.kind() != LockPurpose.Kind.GUARD;
    }

    /** Returns the other exchanges if all of them have sent the lease on, and otherwise none. */
    public synchronized List<Use> sendersBeside(Use exchange) {
        return areSendersExcept(exchange)
                ? exchanges.stream().filter(other -> !other.equals(exchange)).toList()
                : List.of();
    }

    private synchronized boolean areSendersExcept(@Nullable Use exempt) {
        for (Use user : exchanges) {
            if (!user.isSender() && !user.equals(exempt)) {
                return false;
            }
        }
        return true;
    }

    /** Whether no other exchange uses the lease. */
    public synchronized boolean isUsedOnlyBy(Use exchange) {
        return exchanges.size() == 1 && exchanges.contains(exchange);
    }

    private synchronized List<Use> exchanges() {
        return List.copyOf(exchanges);
    }

    /** Whether the exchange, or another one in its unit of work, uses the lease and has not sent it on. */
    public boolean isOwnedBy(Exchange exchange) {
        return exchanges().stream()
                .anyMatch(user -> !user.isSender() && user.activity().isOwnedBy(exchange));
    }

    /**
     * Whether the lease may last until the exchange's unit of work ends. A manual lock of another copy lasts until its
     * release instead, and its work may go on where we cannot see it.
     */
    public boolean isOfUnitOf(Exchange exchange) {
        return isOwnedBy(exchange) && !isManualOfAnother(exchange);
    }

    /** Whether a step in the exchange's unit of work keeps the lease until that unit ends, if only as a sender. */
    public boolean isKeptByUnitOf(Exchange exchange) {
        return !isEnded()
                && !isManualOfAnother(exchange)
                && exchanges().stream()
                        .anyMatch(user ->
                                !user.isOnlyForBlock() && user.activity().isOwnedBy(exchange));
    }

    private boolean isManualOfAnother(Exchange exchange) {
        return isManual() && !site.exchangeId().equals(exchange.getExchangeId());
    }

    /** Whether the exchange's unit of work keeps the lease, and no holder can run beside the exchange. */
    public boolean isLeftTo(Exchange exchange) {
        return isOfUnitOf(exchange) && turns.isLeftTo(exchange.getUnitOfWork());
    }

    /** Returns where the exchanges are. For a manual lock that has none left, it tells where the last one has ended. */
    public Stream<Lanes> lanes() {
        List<Use> users = exchanges();
        return (users.isEmpty()
                        ? Stream.ofNullable(lastToLeave)
                        : users.stream().map(Use::activity))
                .map(activity -> activity.lanes);
    }

    /**
     * Describes the work that runs under the lease now. Empty while it only waits in a queue that nobody reads or for a
     * manual release, and after Camel has dropped its exchange.
     */
    public Optional<String> worker() {
        boolean works = exchanges().stream().anyMatch(Use::isAtWork)
                || turns.isEntered()
                || keeper().isPresent()
                || isOpen(site.transaction());
        return works || claim.waitsForParts()
                ? Optional.of("exchange " + site.exchangeId() + " of route '" + site.routeId() + "'")
                : Optional.empty();
    }

    /** Describes the holder for the error of an exchange that has waited in vain. */
    public String describeHolder(Exchange asking) {
        String sibling = ", another part of the same unit of work, which still works or has locked other names";
        return keeper().map(transaction -> "the open transaction of thread "
                        + transaction.thread().getName()
                        + " (if that waits for this exchange, set holdUntilCommit=false where it locks)")
                .orElseGet(() -> "exchange " + site.exchangeId() + (isOwnedBy(asking) ? sibling : ""));
    }

    /** Adds a transaction to the users. Call this before the exchange leaves. */
    void keepFor(WatchedTransaction transaction) {
        synchronized (this) {
            transactions.add(transaction);
        }
        checkAtCommit(transaction);
    }

    void leave(WatchedTransaction transaction) {
        synchronized (this) {
            transactions.remove(transaction);
        }
        checkUnused();
    }

    private synchronized Optional<WatchedTransaction> keeper() {
        return transactions.stream().findFirst();
    }

    /** Whether no exchange is left, and all transactions that are left run on this thread. */
    synchronized boolean isKeptOnlyOn(Thread thread) {
        return ended && transactions.stream().allMatch(kept -> kept.thread().equals(thread));
    }

    public boolean awaitsCommit(List<String> resources) {
        return keeper().isPresent() && keepsOthersOut() && !Collections.disjoint(names(), resources);
    }

    public boolean lastsUntilCommit() {
        return purpose.kind() == LockPurpose.Kind.LOCK && rules.untilCommit();
    }

    /** Returns the transaction in which the lock was acquired, if that still needs it. */
    @Nullable
    WatchedTransaction neededBy() {
        WatchedTransaction acquiredIn = site.transaction();
        return lastsUntilCommit() && isOpen(acquiredIn) ? acquiredIn : null;
    }

    private static boolean isOpen(@Nullable WatchedTransaction transaction) {
        return transaction != null && !transaction.hasEnded();
    }

    /** Lets a loss of the lock roll the transaction back, or it could overwrite what the next holder has written. */
    public void checkAtCommit(@Nullable WatchedTransaction transaction) {
        if (transaction != null && lastsUntilCommit() && rules.onLost() == OnLost.fail && !isManual()) {
            transaction.checkLock(commitCheck);
        }
    }

    private final class CommitCheck implements LockCheck {
        @Override
        public void run() {
            if (watch.isInDoubt()) {
                doubt.awaitEnd(site.route());
            }
            if (hasLostLease()) {
                lossOfLease().ifPresent(lost -> {
                    throw lost;
                });
            }
        }

        @Override
        public boolean passes() {
            return !watch.isInDoubt() && !hasLostLease();
        }
    }

    private Optional<LeaseLostException> lossOfLease() {
        return watch.loss().map(loss -> new LeaseLostException(lease.resources(), loss));
    }

    /** Puts off the release of a tick until the outcome of its work is recorded. */
    public void awaitWork(WorkEnd end, CompletionStage<?> recorded) {
        work = end;
        workRecorded = recorded;
    }

    public Optional<WorkEnd> work() {
        return Optional.ofNullable(work);
    }

    /** Returns a hold on the same lease for a later exchange. Its end runs the action, and releases nothing. */
    Hold lend(List<String> names, HoldRules ofBorrower, Runnable takeBack) {
        Hold lent =
                new Hold(lease, new LockPurpose(purpose.kind(), names), ofBorrower, engine, redlock, onReleased, doubt);
        lent.endWith(takeBack);
        return lent;
    }

    /** Lets the end of this hold run the action instead of a release. */
    public void endWith(Runnable takeBack) {
        giveBack = takeBack;
    }

    public boolean isBorrowed() {
        return giveBack != null;
    }

    boolean isWithinMinHold() {
        return !rules.minHold().toCompletableFuture().isDone();
    }

    /** Completes when the hold has ended and minHold is over, although other users may be left. */
    CompletionStage<?> idle() {
        return idle;
    }

    /** Ends the hold for all exchanges, and releases the lease after the other users. Never blocks. */
    public void release() {
        synchronized (this) {
            if (ended || mustExpire) {
                return;
            }
            ended = true;
        }
        releaseWhenUnused();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The release logs its own failure.
    private void releaseWhenUnused() {
        turns.close();
        rules.minHold().thenRun(() -> idle.complete(null));
        idle.thenCompose(_ -> unused)
                .thenCompose(_ -> workRecorded)
                .thenCompose(_ -> turns.vacant())
                .thenRun(Objects.requireNonNullElse(giveBack, this::releaseAfterParts));
        checkUnused();
    }

    private void checkUnused() {
        if (ended && keeper().isEmpty()) {
            unused.complete(null);
        }
    }

    private void releaseAfterParts() {
        boolean isLossLogged = watch.hasEnded(); // The engine logs each loss that it notices.
        claim.afterParts()
                .thenCompose(_ -> {
                    isReleaseSent = true;
                    return lease.releaseAsync(Runnable::run);
                })
                .whenComplete((result, failure) -> report(result, failure, isLossLogged));
    }

    private void report(@Nullable Release result, @Nullable Throwable failure, boolean isLossLogged) {
        onReleased.run();
        if (failure != null) {
            LOG.warn(
                    "Lock {} could not be released and will expire: {}",
                    SafeText.line(lease.resources()),
                    failure.getMessage());
            released.completeExceptionally(failure);
            return;
        }
        if (!isLossLogged && (result == Release.EXPIRED || result == Release.TAKEN_OVER)) {
            LOG.warn("Lock {} was lost before it was released: {}", SafeText.line(lease.resources()), result);
        }
        released.complete(result);
    }

    /** Returns the result of the release, which may arrive on a thread of the engine. Empty while it is put off. */
    public Optional<CompletableFuture<Release>> sentRelease() {
        return isReleaseSent ? Optional.of(released) : Optional.empty();
    }

    /** Turns the lease into a hand-over string. If that fails, the exchange keeps the lock. */
    public CompletionStage<String> handOver(Duration ttl) {
        return lease.handoverAsync(ttl).thenApply(text -> {
            ended = true;
            turns.close();
            onReleased.run();
            return text;
        });
    }

    /** Lets the lease expire. */
    public void abandon() {
        if (!ended) {
            abandoned = true;
        }
        lease.abandon();
        turns.close();
    }

    /** Lets the lease expire, even if its users end. */
    public void abandonForGood() {
        if (!ended) {
            mustExpire = true;
            abandon();
            onReleased.run();
        }
    }

    /** Whether the hold has ended, or user code has released the lease or handed it over. */
    public boolean isEnded() {
        return ended || isReleased();
    }

    /** Whether user code has released the lease directly. */
    public boolean isReleasedElsewhere() {
        return !ended && isReleased();
    }

    private boolean isReleased() {
        return !abandoned && watch.loss().filter(loss -> !isUnwanted(loss)).isPresent();
    }

    /**
     * Returns the exception with which an exchange must fail, and notes that for {@link #isCutShort}. Empty if the
     * lease is valid, in doubt or released, or if the route ignores losses.
     */
    public Optional<LeaseLostException> loss() {
        Optional<LeaseLostException> lost =
                rules.onLost() == OnLost.fail && isLost() ? lossOfLease() : Optional.empty();
        if (lost.isPresent()) {
            lossReported = true;
        }
        return lost;
    }

    /** Whether an exchange must pause where {@link #loss} would fail it. Ask this first, and then for the loss. */
    public boolean needsPause() {
        return !ended && rules.onLost() == OnLost.fail && watch.isInDoubt();
    }

    /** Whether the loss of the lease has kept a step from running, even if the route then caught that failure. */
    public boolean isCutShort() {
        return lossReported;
    }

    public boolean isLost() {
        return !ended && hasLostLease() && !haveSendersRunOut();
    }

    public boolean hasLostLease() {
        return abandoned || watch.loss().filter(Hold::isUnwanted).isPresent();
    }

    private static boolean isUnwanted(Loss loss) {
        return loss.reason() != Loss.Reason.RELEASED && loss.reason() != Loss.Reason.HANDED_OVER;
    }

    /**
     * Whether maxHold has ended a lock that only its senders still used. That is no loss, because a sender may go on
     * for long with steps that need no lock.
     */
    private boolean haveSendersRunOut() {
        return watchesSenders
                && areSendersExcept(null)
                && watch.loss()
                        .filter(loss -> loss.reason() == Loss.Reason.HELD_TOO_LONG)
                        .isPresent();
    }

    private void endSendersAtMaxHold() {
        if (haveSendersRunOut()) {
            RouteShapeWarnings.senderOutlastsMaxHold(site.route(), names());
            exchanges().forEach(Use::giveUp);
        }
    }
}
