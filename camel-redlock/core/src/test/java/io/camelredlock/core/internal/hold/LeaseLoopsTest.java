// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.hold;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Loss;
import io.camelredlock.core.RedlockClosedException;
import io.camelredlock.core.internal.takeover.InfoLog;
import io.camelredlock.core.recipes.Permits;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stop ends a loop over the validity of an acquired lease, and leaves all other work alone. */
final class LeaseLoopsTest extends StoppingEngine {

    private final InfoLog log = new InfoLog(LeaseLoops.class);
    private final LeaseRequest feed = redlock.request("feed").autoExtend(true);

    @AfterEach
    void restoreLog() {
        log.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"acquire", "tryAcquire", "adopt", "permit", "acquireAsync"})
    void aLoopEndsAfterTheWholeTimeout(String source) throws Exception {
        Lease lease = switch (source) {
            case "acquire" -> acquire();
            case "tryAcquire" -> redlock.tryAcquire("feed").orElseThrow();
            case "adopt" -> redlock.adopt(acquire().handover(TTL));
            case "permit" -> new Permits(redlock, 2).acquire(feed).orElseThrow();
            default -> locks.watchForLoop(redlock.acquireAsync(feed).get().orElseThrow());
        };
        loop(lease, TIMEOUT);
        stop(TIMEOUT);

        loop(lease, TIMEOUT);

        assertThat(lease.isValid()).isFalse();
        assertThat(lease.loss().map(Loss::reason)).contains(Loss.Reason.CLOSED);
    }

    @Test
    void theLockIsExtendedUntilItsReleaseAndTheThreadGetsNoOther() throws Exception {
        Lease lease = acquire();
        stop(TIMEOUT);
        loop(lease, TIMEOUT);
        assertThat(lease.isValid()).isFalse();

        time.pass(TIMEOUT);
        assertThat(lease.remaining()).isPositive();
        assertThat(node.executed).doesNotContain(Verb.RELEASE);
        lease.close();

        assertThat(node.executed).contains(Verb.RELEASE);
        assertThatThrownBy(this::acquire).isExactlyInstanceOf(RedlockClosedException.class);
        assertThat(elsewhere(this::acquire)).succeedsWithin(PATIENCE);
    }

    @Test
    void theLogNamesTheLockAndTheCureAfterOneTtlAndWarnsOnlyAtTheEnd() throws Exception {
        Lease lease = acquire();
        stop(TIMEOUT);

        loop(lease, TTL);
        assertThat(log.lines()).isEmpty();
        assertThat(lease.isValid()).isTrue();
        assertThat(log.lines()).singleElement().asString().contains("INFO", "[feed]", "ContextClosedEvent");
        loop(lease, TIMEOUT.minus(TTL));
        assertThat(lease.isValid()).isFalse();
        assertThat(lease.loss()).isPresent();

        assertThat(log.lines()).hasSize(2).last().asString().contains("WARN", "[feed]", "raise");
    }

    @Test
    void longWorkThatChecksOnlyAtItsEndIsNoLoop() throws Exception {
        Lease lease = acquire();
        assertThat(lease.isValid()).isTrue();
        stop(TIMEOUT);
        time.pass(TIMEOUT.multipliedBy(2));

        loop(lease, TTL);

        assertThat(log.lines()).isEmpty();
    }

    @Test
    void aTimeoutBelowTheTtlCounts() throws Exception {
        Lease lease = acquire();
        stop(Duration.ofSeconds(2));

        loop(lease, Duration.ofSeconds(2));

        assertThat(lease.isValid()).isFalse();
    }

    @Test
    void anEndlessTimeoutEndsNoLoop() throws Exception {
        Lease lease = acquire();
        stop(ChronoUnit.FOREVER.getDuration());

        loop(lease, TIMEOUT);

        assertThat(lease.isValid()).isTrue();
    }

    private Lease acquire() throws InterruptedException {
        return redlock.acquire(feed).orElseThrow();
    }

    /** Earlier steps have used up the time for waits, which must not shorten that of a loop. */
    private void stop(Duration timeout) {
        locks.endLoopsAfter(timeout);
        locks.beginStop(Duration.ZERO);
    }

    private void loop(Lease lease, Duration length) {
        for (int second = 0; second < length.toSeconds(); second++) {
            assertThat(lease.isValid()).as("valid in second %d", second).isTrue();
            lease.extend(TTL);
            time.pass(Duration.ofSeconds(1));
        }
    }
}
