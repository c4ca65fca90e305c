// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.round;

import io.camelredlock.core.Loss;
import io.camelredlock.core.TakeoverCause;
import io.camelredlock.core.spi.Metrics;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.core.spi.Vote;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shields the engine from exceptions of the user's metrics, and logs the first. */
final class GuardedMetrics implements Metrics {

    private static final Logger LOG = LoggerFactory.getLogger(GuardedMetrics.class);

    private final Metrics delegate;
    private final AtomicBoolean logged = new AtomicBoolean();

    private GuardedMetrics(Metrics delegate) {
        this.delegate = delegate;
    }

    @SuppressWarnings("ReferenceEquality")
    static Metrics of(Metrics delegate) {
        return delegate == NONE ? NONE : new GuardedMetrics(delegate);
    }

    @Override
    public void lockWait(Wait result, long nanos) {
        guarded(() -> delegate.lockWait(result, nanos));
    }

    @Override
    public void lockHeld(long nanos) {
        guarded(() -> delegate.lockHeld(nanos));
    }

    @Override
    public void round(Verb verb, Result result, long nanos) {
        guarded(() -> delegate.round(verb, result, nanos));
    }

    @Override
    public void vote(String node, Vote.Kind kind, long nanos) {
        guarded(() -> delegate.vote(node, kind, nanos));
    }

    @Override
    public void takeoverWait(boolean held, long nanos) {
        guarded(() -> delegate.takeoverWait(held, nanos));
    }

    @Override
    public void takeoverPending(TakeoverCause cause) {
        guarded(() -> delegate.takeoverPending(cause));
    }

    @Override
    public void lost(Loss.Reason reason) {
        guarded(() -> delegate.lost(reason));
    }

    private void guarded(Runnable call) {
        try {
            call.run();
        } catch (RuntimeException | Error failed) {
            if (logged.compareAndSet(false, true)) {
                LOG.warn("The metrics {} failed; the engine continues and logs no further failures", delegate, failed);
            }
        }
    }
}
