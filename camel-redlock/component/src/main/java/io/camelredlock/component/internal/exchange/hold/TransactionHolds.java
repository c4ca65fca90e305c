// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.hold;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.component.internal.exchange.transaction.WatchedTransaction;
import io.camelredlock.core.Lease;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.integration.ThreadLocks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The locks that the transactions of one thread keep after their exchanges have ended. Thread-safe.
 *
 * <p>Nothing releases a kept lock before its transaction has ended, not even a wait for another lock. So if two
 * transactions take locks in opposite orders, only a timeout ends their waits. The lock also outlasts Spring's
 * afterCommit, in which a cache may write what the transaction has changed. A later exchange on that thread borrows it
 * instead of acquiring it.
 *
 * <p>The transaction can lend a lock that has gone to a queue only after that queue has finished with it.
 */
public final class TransactionHolds {

    /** How many kept locks an error names. */
    private static final int MOST_NAMES = 8;

    /** How often a borrower looks whether a queue, an earlier borrower or minHold still needs the lock. */
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** No ThreadLocal would do, because an exchange may end on another thread than that of its transaction. */
    private static final Map<Thread, TransactionHolds> OF_THREAD = new ConcurrentHashMap<>();

    /** The locks that a thread keeps, and the exchange that ran on it. That exchange and its copies carry this. */
    public record Caller(TransactionHolds locks, String exchangeId) {}

    private static final class Kept {
        private final Hold lock;
        private final WatchedTransaction transaction;
        private final AtomicBoolean isFreed = new AtomicBoolean();

        /** Completes when the latest borrower has ended. */
        private volatile CompletableFuture<?> returned = CompletableFuture.completedFuture(null);

        /** The lock as the latest exchange has held it, which may have asked for minHold. */
        private volatile Hold latest;

        Kept(Hold lock, WatchedTransaction transaction) {
            this.latest = lock;
            this.lock = lock;
            this.transaction = transaction;
        }

        /** Whether all queues and borrowers have finished with the lock. */
        boolean isUnused() {
            return lock.isKeptOnlyOn(transaction.thread()) && returned.isDone();
        }

        /** Whether the next call may have the lock. One with minHold keeps it out until that time is over. */
        boolean isIdle() {
            return isUnused()
                    && !lock.turns().isEntered()
                    && !latest.isWithinMinHold()
                    && lock.watch().isValid();
        }

        boolean isLentToThisThread() {
            return lock.turns().isLentToThisThread() || latest.turns().isLentToThisThread();
        }

        /** Whether the transaction still holds this lock. A lost one must be acquired again. */
        boolean isHeldLock() {
            return lock.purpose().kind() == LockPurpose.Kind.LOCK
                    && !lock.watch().hasEnded()
                    && !isFreed.get();
        }
    }

    /** The kept locks by name. A name has several if several engines lock it. */
    @GuardedBy("this")
    private final Map<String, List<Kept>> byName = new HashMap<>();

    private final ReleaseThrottle throttle = new ReleaseThrottle();

    private final Thread thread;

    private TransactionHolds(Thread thread) {
        this.thread = thread;
    }

    /** Makes the transaction a user of the lock until its end. */
    static void keep(Hold lock, WatchedTransaction transaction) {
        Kept kept = new Kept(lock, transaction);
        TransactionHolds locks = OF_THREAD.compute(transaction.thread(), (thread, known) -> {
            TransactionHolds all = known == null ? new TransactionHolds(thread) : known;
            all.add(kept);
            return all;
        });
        lock.keepFor(transaction);
        transaction.whenLocksEnd(() -> locks.free(kept));
    }

    private synchronized void add(Kept kept) {
        for (String name : kept.lock.names()) {
            byName.computeIfAbsent(name, _ -> new ArrayList<>(1)).add(kept);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // A release logs its own failure.
    private void free(Kept kept) {
        synchronized (this) {
            for (String name : kept.lock.names()) {
                byName.computeIfPresent(name, (_, all) -> all.remove(kept) && all.isEmpty() ? null : all);
            }
        }
        OF_THREAD.computeIfPresent(thread, (_, known) -> known.isEmpty() ? null : known);
        if (kept.isFreed.compareAndSet(false, true)) {
            kept.returned.thenRun(() -> kept.lock.leave(kept.transaction));
            throttle.after(kept.lock);
        }
    }

    public static @Nullable TransactionHolds ofThread() {
        return OF_THREAD.get(Thread.currentThread());
    }

    public synchronized boolean isEmpty() {
        return byName.isEmpty();
    }

    /**
     * Refuses a caller for which the transaction waits, and which would in turn wait for one of its locks.
     *
     * @param canBorrow whether the caller asks for an ordinary lock, which it gets on the thread of the transaction
     */
    public void refuseDeadlock(List<String> names, Predicate<Hold> onEngine, boolean canBorrow) {
        if (!(canBorrow && thread.equals(Thread.currentThread())) && has(names, onEngine)) {
            throw new IllegalArgumentException(
                    "a transaction keeps " + SafeText.line(names) + " until its commit, and waits for this"
                            + " call, which cannot enter that lock on another thread, as a permit, as a tick or with"
                            + " scope=manual: take it in the same way on the thread of the transaction, or set"
                            + " holdUntilCommit=false where that locks");
        }
    }

    /** Returns the names of a kept lock that has this one, or none. */
    public List<String> lockedWith(String name, Predicate<Hold> onEngine) {
        return covering(List.of(name), onEngine).map(kept -> kept.lock.names()).orElse(List.of());
    }

    /** Returns the lease of a lock with the name that the transaction of any thread keeps. */
    public static Optional<Lease> ofAnyThread(String name, Predicate<Hold> onEngine) {
        return OF_THREAD.values().stream()
                .flatMap(locks -> locks.covering(List.of(name), onEngine).stream())
                .map(kept -> kept.lock.lease())
                .findAny();
    }

    public synchronized List<String> someNames() {
        return byName.keySet().stream().limit(MOST_NAMES).toList();
    }

    /**
     * Lends a kept lock that covers the names to one exchange at a time. It waits for a queue, an earlier borrower,
     * {@code minHold} and the end of a doubt. Empty after the timeout, and if there is no such lock. Call {@link
     * #refuseDeadlock} first.
     *
     * @throws QuorumUnreachableException if the lease is still in doubt after the timeout
     */
    public Optional<Hold> borrow(
            List<String> names, Predicate<Hold> onEngine, Duration timeout, Supplier<HoldRules> rules) {
        return awaitIdle(names, onEngine, timeout).map(kept -> {
            CompletableFuture<?> returned = new CompletableFuture<>();
            kept.returned = returned;
            kept.latest = kept.lock.lend(names, rules.get(), () -> returned.complete(null));
            return kept.latest;
        });
    }

    /**
     * Lends a kept lock to Java code by the rules of {@link #borrow}. Empty at once if an earlier call of this thread
     * keeps its loan until the commit: the engine then re-enters that.
     */
    public Optional<ThreadLocks.Loan> lendToCall(List<String> names, Predicate<Hold> onEngine, Duration timeout) {
        refuseDeadlock(names, onEngine, true);
        if (covering(names, onEngine).filter(Kept::isLentToThisThread).isPresent()) {
            return Optional.empty();
        }
        return awaitIdle(names, onEngine, timeout)
                .flatMap(kept -> CallLoans.inTransaction(kept.lock, () -> !kept.isFreed.get()));
    }

    /** Whether the transaction keeps a lock with one of the names. */
    public boolean has(List<String> names, Predicate<Hold> onEngine) {
        return names.stream().anyMatch(name -> !lockedWith(name, onEngine).isEmpty());
    }

    /**
     * Passes each kept lock with one of the names to the action, with a test whether all queues and borrowers have
     * finished with it. Any thread may run that test.
     */
    public void forEachKept(List<String> names, BiConsumer<Hold, BooleanSupplier> action) {
        for (Kept kept : named(names)) {
            action.accept(kept.lock, kept::isUnused);
        }
    }

    private Optional<Kept> awaitIdle(List<String> names, Predicate<Hold> onEngine, Duration timeout) {
        Optional<Kept> kept = covering(names, onEngine);
        long began = kept.map(found -> found.lock.now()).orElse(0L);
        while (kept.isPresent() && !kept.get().isIdle()) {
            if (kept.get().lock.now() - began >= timeout.toNanos() || thread.isInterrupted()) {
                if (kept.get().lock.watch().isInDoubt()) {
                    throw kept.get().lock.doubt().refusal();
                }
                return Optional.empty();
            }
            LockSupport.parkNanos(LOOK_NANOS);
            kept = covering(names, onEngine); // The lease may have ended meanwhile.
        }
        return kept;
    }

    private Optional<Kept> covering(List<String> names, Predicate<Hold> onEngine) {
        return named(names.subList(0, 1)).stream()
                .filter(kept -> kept.isHeldLock() && kept.lock.names().containsAll(names) && onEngine.test(kept.lock))
                .findFirst();
    }

    /** Frees the kept permits of these names, because the exchange would wait for them. They protect no commit. */
    public void releasePermits(List<String> names) {
        named(names).stream()
                .filter(kept -> kept.lock.purpose().kind() == LockPurpose.Kind.PERMIT)
                .forEach(this::free);
    }

    private synchronized List<Kept> named(List<String> names) {
        List<Kept> found = new ArrayList<>();
        for (String name : names) {
            found.addAll(byName.getOrDefault(name, List.of()));
        }
        return found;
    }
}
