// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.transaction;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.camelredlock.core.integration.LockCheck;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * One transaction whose end we will learn, and the work and the locks that wait for it. A mark before the commit would
 * lose the work in a rollback, and a release before it would let the next holder read old data. Thread-safe.
 */
public final class WatchedTransaction {

    /** How a transaction has ended. An unknown outcome counts as a rollback, because a repeat is better than a loss. */
    public enum Result {
        COMMITTED,
        ROLLED_BACK,
        /** The outermost transacted step has succeeded, but it may have joined a transaction of the consumer. */
        PASSED
    }

    @GuardedBy("this")
    private final List<Consumer<Result>> watchers = new ArrayList<>();

    private final CompletableFuture<?> locksEnded = new CompletableFuture<>();
    private final Set<LockCheck> lockChecks = Collections.synchronizedSet(new LinkedHashSet<>());
    private final Set<Runnable> checks = ConcurrentHashMap.newKeySet();
    private final Thread thread = Thread.currentThread();
    private volatile boolean ended;
    public volatile boolean readOnly;

    @GuardedBy("this")
    private boolean closed;

    /**
     * Adds a watcher. If the transaction has ended already, as after a time-out, the watcher hears of a rollback at
     * once.
     */
    public void watch(Consumer<Result> watcher) {
        synchronized (this) {
            if (!closed) {
                watchers.add(watcher);
                return;
            }
        }
        watcher.accept(Result.ROLLED_BACK);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // A release logs its own failure.
    public void whenLocksEnd(Runnable release) {
        locksEnded.thenRun(release);
    }

    /** Returns the thread on which the transaction runs. */
    public Thread thread() {
        return thread;
    }

    /**
     * Has the check run before the commit, which it prevents by throwing, and again after Hibernate's last flush. Only
     * Spring and JTA report those moments.
     */
    public void beforeCommit(Runnable check) {
        checks.add(check);
    }

    /** The same for a lock, which is checked again if any other check has paused. */
    public void checkLock(LockCheck check) {
        lockChecks.add(check);
    }

    /**
     * Adds a call of Java code. A rollback to a savepoint ends its part, and so its check, before the commit.
     *
     * @param atEnd learns whether the call's work has been committed
     */
    public void enlist(LockCheck check, Consumer<Boolean> atEnd) {
        checkLock(check);
        watch(result -> {
            lockChecks.remove(check);
            atEnd.accept(result != Result.ROLLED_BACK);
        });
    }

    /** Any check may pause, so this repeats them until no lock has lapsed during a later one. */
    void runChecks() {
        List<LockCheck> locks;
        do {
            locks = List.copyOf(lockChecks); // A pause must not keep the set's monitor.
            locks.forEach(Runnable::run);
            checks.forEach(Runnable::run);
        } while (!locks.stream().allMatch(LockCheck::passes));
    }

    public boolean hasEnded() {
        return ended;
    }

    /**
     * Tells the watchers, which mark idempotent keys, and only then releases the locks. So the next holder of a lock
     * around those keys need not wait for them.
     */
    void end(Result result) {
        CompletionBatch.end(close(), watcher -> watcher.accept(result));
        ended = true;
        lockChecks.clear();
        checks.clear();
        locksEnded.complete(null);
    }

    /** Lets everything wait for the outer transaction instead, of which this one was only a part. */
    void join(WatchedTransaction outer) {
        close().forEach(outer::watch);
        outer.whenLocksEnd(() -> end(Result.PASSED));
    }

    /** Returns the position to which {@link #rollBackTo} can go back. */
    synchronized int savepoint() {
        return watchers.size();
    }

    /** Undoes the work that began after the savepoint. */
    void rollBackTo(int savepoint) {
        CompletionBatch.end(takeFrom(savepoint), watcher -> watcher.accept(Result.ROLLED_BACK));
    }

    private synchronized List<Consumer<Result>> close() {
        closed = true;
        return takeFrom(0);
    }

    private synchronized List<Consumer<Result>> takeFrom(int index) {
        List<Consumer<Result>> tail = watchers.subList(Math.min(index, watchers.size()), watchers.size());
        List<Consumer<Result>> taken = List.copyOf(tail);
        tail.clear();
        return taken;
    }
}
