// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.integration;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.LockTakenException;
import io.camelredlock.core.RedlockException;
import io.camelredlock.core.Work;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Knows which locks each thread holds, so that {@code Redlock.use}, {@code Redlock.lock} and the locks of a framework
 * re-enter each other. Applications need not call it, and must not implement it. Thread-safe.
 */
public interface ThreadLocks {

    /**
     * One reason why a lease is still needed, such as a running call or an open transaction. The lease ends with its
     * last entry.
     */
    interface Entry extends AutoCloseable {

        /** Returns the lease, which may have more resources than the caller asked for. */
        Lease lease();

        /**
         * Runs the work, and then pauses while the lease is in doubt. The signal also fires at
         * {@link ThreadLocks#beginStop} and {@link ThreadLocks#drain}.
         *
         * @throws LeaseLostException if the lease was lost before the work returned, or if the work has seen its signal
         *     fire
         */
        <T> T run(Work<T> work) throws Exception;

        /** Returns a further entry, which keeps the lease for a transaction after this one has closed. */
        Entry keep();

        boolean isClosed();

        /** Any thread may call this, any number of times. */
        @Override
        void close();
    }

    /** The task of a job, while it runs on this thread. */
    interface TickEntry extends AutoCloseable {

        /** Returns whether a lock call of this thread has got nothing, was given up or has lost its lease meanwhile. */
        boolean hasFailedCall();

        /** Call it once, on the same thread. */
        @Override
        void close();
    }

    /** A framework that has locks and transactions of its own. It answers for the calling thread. */
    interface Host {

        /** Returns whether a transaction that may write has yet to commit. */
        boolean isInTransaction();

        /** Returns whether a transaction that may write has yet to end. Its callbacks after the commit count too. */
        default boolean canJoinTransaction() {
            return isInTransaction();
        }

        /**
         * Takes part in that transaction, and returns false if there is none.
         *
         * @param beforeCommit rolls the transaction back by throwing
         * @param atEnd learns whether the transaction has committed
         */
        default boolean joinTransaction(LockCheck beforeCommit, Consumer<Boolean> atEnd) {
            return false;
        }

        /** Returns the names of some locks that stay held while the thread waits. Empty only if there are none. */
        default List<String> heldLocks() {
            return List.of();
        }

        /** Returns whether one of those locks has outlasted the work that took it, as one that awaits a commit has. */
        default boolean hasKeptLocks() {
            return false;
        }

        /** Returns a lease on one of the resources that a transaction keeps, whichever thread runs that. */
        default Optional<Lease> keptByAnyThread(LeaseRequest request) {
            return Optional.empty();
        }

        /** Lends a lease that has all the resources. It may wait for the request's timeout. */
        default Optional<Loan> lend(LeaseRequest request) {
            return Optional.empty();
        }

        /** Returns whether a lease on one of the resources lasts for as long as the thread waits. */
        default boolean holds(LeaseRequest request) {
            return false;
        }

        /**
         * Gives up what the host may give up of the requested resources, because the thread is about to ask Redis for
         * them.
         */
        default void makeWayFor(LeaseRequest request) {}

        /**
         * Returns the id of the route for which the thread works, if its queue gives up a message that keeps failing.
         */
        default Optional<String> queueRoute() {
            return Optional.empty();
        }

        /** Returns the patience of the tick that the calling work runs, unless that has another lease. */
        default Optional<TickPatience> tickPatience() {
            return Optional.empty();
        }

        /** Returns a lost lease on one of the resources, under which the calling work still runs. */
        default Optional<Lease> lostLease(LeaseRequest request) {
            return Optional.empty();
        }
    }

    /**
     * A lease that its host does not release before it is given back.
     *
     * @param lease the lease
     * @param idle completes when the host's own work under the lease has ended
     * @param giveBack runs once, on a thread that may block; a {@link LoanReturn} if the host may stop waiting for the
     *     borrower
     */
    record Loan(Lease lease, CompletionStage<?> idle, Runnable giveBack) {}

    /** The {@link Loan#giveBack} of a host that may stop waiting for the borrower, as a route does at a timeout. */
    interface LoanReturn extends Runnable {

        /**
         * Completes if the host stops waiting. The signal of the borrower's work then fires, while the lease goes on.
         */
        CompletionStage<?> lenderStoppedWaiting();
    }

    /** Sets the host, unless the engine has one. */
    void attach(Host host);

    /**
     * Keeps the lease of the entry until the host's transaction has ended, and rolls that back if the lease is lost.
     * Returns false if the thread is in no transaction.
     *
     * @param atEnd learns whether the transaction has committed, while the lease is still kept
     */
    boolean keepForTransaction(Entry entry, Consumer<Boolean> atEnd);

    /**
     * Returns the leases that this thread has {@linkplain Entry#keep kept} for a transaction, and works under no more.
     */
    Stream<Lease> keptForCommit();

    /**
     * Returns the names of some locks that stay held while this thread waits, also those of the host, but no
     * tick. Empty only if there are none.
     */
    List<String> heldLocks();

    /**
     * Like {@code Redlock.acquire}, for a caller that has chosen no timeout. In a transaction, or while one of this
     * member keeps the resource, it waits for a holder only for the engine's timeout, but at least for 30 s.
     */
    Optional<Lease> acquireUnlessDeadlocked(LeaseRequest request) throws InterruptedException;

    /**
     * Returns one lease for the names, which a transaction has in these leases, perhaps with other names. It equals the
     * last of them.
     */
    Lease join(List<String> names, List<Lease> leases);

    /**
     * Returns a random time in the last fifth of the timeout, for a waiter that holds another lock. If two such waiters
     * wait for each other, one then gives up first, and the other usually gets its lock.
     */
    Duration shortenAtRandom(Duration timeout);

    /**
     * Lets only the time in which no work runs count towards the lease's {@code maxHold}, and logs the worker of a long
     * hold every five minutes.
     *
     * @param worker describes the work that runs now, if any; the engine asks at each extension, so it must not block
     */
    void watchWork(Lease lease, Supplier<Optional<String>> worker);

    /** Calls {@link Host#makeWayFor}, for a recipe that blocks its thread on asynchronous acquisitions. */
    void makeWayFor(LeaseRequest request);

    /** Returns whether this thread, or the host on its behalf, has a lease on one of the resources. */
    boolean holds(LeaseRequest request);

    /** Returns whether the engine holds or claims a lock that has such a name, for whomever. It searches all leases. */
    boolean isHeldByAnybody(Predicate<String> name);

    /** Returns the threads whose calls or transactions hold such a lock. A plain {@code acquire} has no thread. */
    Stream<Thread> threadsHolding(Predicate<String> name);

    /** A blocking request for a lease. */
    @FunctionalInterface
    interface Acquisition {
        Optional<Lease> run(LeaseRequest request) throws InterruptedException;
    }

    /**
     * Runs the acquisition. For a {@link Host#queueRoute} or the repeat of a tick, it adds takeover waits to the
     * timeout.
     */
    Optional<Lease> throughTakeoverWait(LeaseRequest request, Acquisition acquisition) throws InterruptedException;

    /**
     * Re-enters the resources that this thread holds, and acquires all of the others or none.
     *
     * @return entries that together have all the resources
     * @throws LockTakenException if somebody else still holds one of them
     * @throws RedlockException as {@code Redlock.acquire} does
     */
    List<Entry> enter(LeaseRequest request) throws InterruptedException;

    /** Like {@link #enter}, for a caller that has chosen no timeout. A job waits {@linkplain #patienceFor longer}. */
    List<Entry> enterPatiently(LeaseRequest request) throws InterruptedException;

    /**
     * Enters a lease that this thread only {@linkplain Entry#keep keeps}, for work that may leave the thread. Later
     * calls wait until that entry closes, which never blocks.
     */
    Optional<Entry> borrow(LeaseRequest request);

    /**
     * Lets {@link #drain} wait for the work under a lease that nobody re-enters, and {@linkplain #keepOthersOut keeps
     * others out}. The caller releases the lease.
     */
    Entry track(Lease lease);

    /**
     * Makes the lease of a job one of this thread's locks, which its calls re-enter. The job releases the lease, and no
     * stop waits for the entry.
     */
    TickEntry enterTick(Lease lease, TickPatience patience);

    /**
     * Returns the patience of the tick for which this thread or its host works. Empty if a long wait might be a
     * deadlock: in a transaction, inside another lock, or for the tick's own lock.
     */
    Optional<TickPatience> patienceFor(LeaseRequest request);

    /**
     * Says that the lease is a job's. {@code Redlock.close} warns and leaves it to expire, if the job still works under
     * it at that moment.
     */
    void declareJob(Lease lease, BooleanSupplier stillWorks);

    /**
     * Lets the lease be {@linkplain LeaseWatch in doubt} in an outage, and lets this member <i>claim</i> the resources
     * if the outage ends it. The claim keeps others out until the lease is released or abandoned, until its {@code
     * maxHold}, or until an operator frees it. <strong>So the caller must release the lease even if it is
     * lost.</strong> This sends nothing while the lease is valid, and has no effect on a lease without automatic
     * extension.
     */
    void keepOthersOut(Lease lease);

    /** Returns whether the lease is lost, and a claim keeps others out in its place. It never blocks. */
    boolean isClaimed(Lease lease);

    /**
     * Makes the request the {@linkplain LeaseRequest#heirOf(Lease) heir} of a claimed lease on one of its resources, if
     * the work on this thread runs under one.
     */
    LeaseRequest asHeir(LeaseRequest request);

    /** Tells the tick that this thread runs, if any, of an asynchronous lock call. */
    void noteCall(CompletableFuture<Optional<Lease>> call);

    /** Returns what tells this thread's present tick, if any, of another failed call. Any thread may run it. */
    Runnable failureReport();

    /**
     * Returns an equal lease to which {@link #endLoopsAfter} applies. The blocking methods that acquire or adopt a lock
     * or permit return such leases already. The asynchronous ones do not, because frameworks must learn the truth from
     * theirs.
     */
    Lease watchForLoop(Lease lease);

    /**
     * Lets {@link Lease#isValid} of the {@linkplain #watchForLoop watched} leases turn false after this time, for work
     * that has kept asking for one ttl or for all of this time. The engine still holds those locks, and gives the
     * thread that asks no further one. Call it before {@link #beginStop}, with the whole timeout of the stop. It does
     * not wait, and only the first call counts.
     */
    void endLoopsAfter(Duration timeout);

    /**
     * Begins the stop of an application that has work left, such as the queue of an executor. It fires the signals of
     * the running calls, waits for those calls until the timeout, and ends the engine's elections. A call that outlasts
     * the timeout keeps its lease, unless that is in doubt.
     *
     * <p>Later calls still get their locks until {@link #drain}. So that loops end, the engine refuses a thread whose
     * work has seen its signal fire, and one that has waited for another member for one ttl.
     */
    void beginStop(Duration timeout);

    /**
     * Prepares {@code Redlock.close}: refuses new calls, fires the signals of running ones, and waits for them. The
     * leases of calls that outlast the timeout, and those of {@code Redlock.lock}, are left to expire.
     */
    void drain(Duration timeout);
}
