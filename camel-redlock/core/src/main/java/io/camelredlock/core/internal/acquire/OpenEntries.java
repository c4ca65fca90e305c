// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import io.camelredlock.core.Lease;
import io.camelredlock.core.RedlockClosedException;
import io.camelredlock.core.ThreadLocks;
import io.camelredlock.core.Ticker;
import io.camelredlock.core.Work;
import io.camelredlock.core.internal.concurrent.Waiting;
import io.camelredlock.core.internal.config.Printable;
import io.camelredlock.core.internal.lease.HeldLease;
import io.camelredlock.core.internal.lease.Losses;
import io.camelredlock.core.internal.listener.UserCallbacks;
import io.camelredlock.core.internal.time.Validity;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The open entries of all threads, for which a stopping application waits. Thread-safe. */
final class OpenEntries {

    private static final Logger LOG = LoggerFactory.getLogger(OpenEntries.class);

    private final Set<OpenEntry> open = ConcurrentHashMap.newKeySet();
    private final UserCallbacks callbacks;
    private final Ticker ticker;
    private volatile boolean draining;
    private volatile boolean drained;

    OpenEntries(UserCallbacks callbacks, Ticker ticker) {
        this.callbacks = callbacks;
        this.ticker = ticker;
    }

    Optional<ThreadLocks.Entry> enter(Hold hold, Hold.Need need) {
        return enter(hold, need, () -> {});
    }

    /**
     * Empty if the hold has ended. It adds the entry before it reads the flags, so a stop either refuses the call or sees it.
     *
     * @throws RedlockClosedException during a stop, unless the stop waits for this thread anyway
     */
    Optional<ThreadLocks.Entry> enter(Hold hold, Hold.Need need, Runnable afterClose) {
        if (!hold.enter(need)) {
            return Optional.empty();
        }
        OpenEntry entry = new OpenEntry(hold, need, afterClose);
        open.add(entry);
        if (draining) {
            if (drained
                    || open.stream().noneMatch(other -> other.isAwaited() && other.isMine() && !other.equals(entry))) {
                entry.close();
                throw new RedlockClosedException();
            }
            entry.signal.fire();
        }
        return Optional.of(entry);
    }

    void drain(Duration timeout) {
        if (drained) {
            return;
        }
        draining = true;
        open.forEach(entry -> entry.signal.fire());
        long began = ticker.nanos();
        CompletableFuture<?>[] running = running();
        if (running.length > 0) {
            LOG.info("The stop waits up to {} ms for calls that still hold locks.", Math.max(0, timeout.toMillis()));
        }
        while (running.length > 0
                && Waiting.atMost(
                        Validity.finite(timeout).minusNanos(ticker.nanos() - began),
                        CompletableFuture.allOf(running))) {
            running = running();
        }
        drained = true;
        open.forEach(OpenEntry::leaveToExpire);
    }

    /** A call may itself stop the application, and must not wait for its own end. */
    private CompletableFuture<?>[] running() {
        return open.stream()
                .filter(entry -> entry.isAwaited() && !entry.isMine())
                .map(entry -> entry.closed)
                .toArray(CompletableFuture<?>[]::new);
    }

    private final class OpenEntry implements ThreadLocks.Entry {

        private final Hold hold;
        private final Hold.Need need;
        private final Runnable afterClose;
        private final StopSignal signal;
        private final AtomicBoolean closing = new AtomicBoolean();
        private final CompletableFuture<?> closed = new CompletableFuture<>();

        OpenEntry(Hold hold, Hold.Need need, Runnable afterClose) {
            this.hold = hold;
            this.need = need;
            this.afterClose = afterClose;
            this.signal = new StopSignal(hold.lease(), callbacks);
        }

        boolean isAwaited() {
            return need == Hold.Need.CALL || need == Hold.Need.COMMIT;
        }

        boolean isMine() {
            return hold.thread().equals(Thread.currentThread());
        }

        void leaveToExpire() {
            if (lease() instanceof HeldLease held && held.isValid()) {
                LOG.warn(
                        "The application stops while thread '{}' holds {}. The lock is left to expire in {} ms.",
                        hold.thread().getName(),
                        Printable.of(held.resources()),
                        held.remaining().toMillis());
                held.state().end(Losses.CLOSED);
            }
        }

        @Override
        public Lease lease() {
            return hold.lease();
        }

        @Override
        public <T> T run(Work<T> work) throws Exception {
            T result = work.run(lease(), signal);
            signal.throwIfCutShort();
            return result;
        }

        @Override
        public ThreadLocks.Entry keep() {
            return enter(hold, Hold.Need.COMMIT)
                    .orElseThrow(() -> new IllegalStateException("the entry is closed: call keep before close"));
        }

        @Override
        public void close() {
            if (closing.compareAndSet(false, true)) {
                try {
                    signal.end();
                    hold.leave(need);
                } finally {
                    open.remove(this);
                    closed.complete(null);
                    afterClose.run();
                }
            }
        }
    }
}
