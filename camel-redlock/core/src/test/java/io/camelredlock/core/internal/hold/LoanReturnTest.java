// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.hold;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.integration.ThreadLocks;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Work under a borrowed lease learns that its lender has stopped waiting. */
final class LoanReturnTest extends StoppingEngine {

    private final CompletableFuture<?> stoppedWaiting = new CompletableFuture<>();

    @Test
    void throughTheNamedInterface() {
        record Named(CompletionStage<?> lenderStoppedWaiting) implements ThreadLocks.LoanReturn {
            @Override
            public void run() {}
        }

        assertSignalFires(new Named(stoppedWaiting));
    }

    private void assertSignalFires(Runnable giveBack) {
        Lease lent = redlock.tryAcquire("order").orElseThrow();
        locks.attach(new ThreadLocks.Host() {
            @Override
            public boolean isInTransaction() {
                return false;
            }

            @Override
            public Optional<ThreadLocks.Loan> lend(LeaseRequest request) {
                return Optional.of(new ThreadLocks.Loan(lent, CompletableFuture.completedFuture(null), giveBack));
            }
        });

        assertThatThrownBy(() -> redlock.<Boolean>use(redlock.request("order"), (lease, signal) -> {
                    assertThat(signal.isAborted()).isFalse();
                    stoppedWaiting.complete(null);
                    return signal.isAborted();
                }))
                .isExactlyInstanceOf(LeaseLostException.class)
                .hasMessageContaining("stopped waiting");
        assertThat(lent.isValid()).isTrue();
    }
}
