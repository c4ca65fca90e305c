// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.election;

import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.RedlockClosedException;
import io.camelredlock.core.internal.acquire.AcquireLoop;
import io.camelredlock.core.internal.acquire.AcquisitionStarter;
import io.camelredlock.core.internal.acquire.AttemptResult;
import io.camelredlock.core.internal.concurrent.FailureGuard;
import io.camelredlock.core.internal.concurrent.InlineSerialExecutor;
import io.camelredlock.core.internal.lease.HeldLease;
import io.camelredlock.core.spi.Waiting;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One member's attempts to become leader, or to find out who leads. An election starts one while this member does not
 * lead, and ends it when the member stops or changes between competing and observing. The result of an ended campaign
 * is ignored, so a late win makes no leader. Confined to the serial executor of the election.
 */
public final class Campaign {

    private static final Logger LOG = LoggerFactory.getLogger(Campaign.class);

    private final AcquisitionStarter acquisitions;
    private final LeaseRequest request;
    private final InlineSerialExecutor serial;
    private final Consumer<Optional<HeldLease>> whenOver;
    private final Consumer<AttemptResult> observer;
    private @Nullable AcquireLoop running;

    /** {@code whenOver} gets the lease, or empty if the attempts failed. {@code observer} sees every attempt. */
    public Campaign(
            AcquisitionStarter acquisitions,
            LeaseRequest request,
            InlineSerialExecutor serial,
            Consumer<Optional<HeldLease>> whenOver,
            Consumer<AttemptResult> observer) {
        this.acquisitions = acquisitions;
        this.request = request;
        this.serial = serial;
        this.whenOver = whenOver;
        this.observer = observer;
    }

    public void compete() {
        follow(acquisitions.compete(request, observer));
    }

    public void observe() {
        follow(acquisitions.observe(request, observer));
    }

    public boolean isRunning() {
        return running != null;
    }

    /** Ends the attempts and releases what they may just have won. */
    public void end() {
        AcquireLoop loop = running;
        running = null;
        if (loop != null) {
            loop.abort();
        }
    }

    private void follow(AcquireLoop loop) {
        running = loop;
        FailureGuard.whenDone(
                loop.result(),
                (lease, failure) -> serial.run(() -> {
                    if (running != loop) {
                        return;
                    }
                    running = null;
                    if (failure == null) {
                        whenOver.accept(lease);
                    } else if (!(Waiting.cause(failure) instanceof RedlockClosedException)) {
                        LOG.warn("An attempt for {} failed; the member retries", request.resources(), failure);
                        whenOver.accept(Optional.empty());
                    }
                }));
    }
}
