// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/**
 * Tests fail here on purpose, and their handlers check the note that the build's own settings have added to the
 * failure.
 */
@Tag("thorough")
final class FailedWaitsIT {

    @Test
    @ExtendWith(SaysStoodStill.class)
    void aWaitSaysThatItsJvmStoodStill() throws Exception {
        freezeThisJvm();
        await().atMost(Duration.ofMillis(200)).until(() -> false);
    }

    @Test
    @ExtendWith(SaysEither.class)
    void everyWaitSaysWhetherItsJvmStoodStill() {
        await().atMost(Duration.ofMillis(200)).until(() -> false);
    }

    @Test
    @ExtendWith(SaysNothing.class)
    void aStallExcusesNoOtherFailure() throws Exception {
        freezeThisJvm();
        assertThat(2).as("holders").isOne();
    }

    private static void freezeThisJvm() throws Exception {
        String pid = Long.toString(ProcessHandle.current().pid());
        Process freezer = new ProcessBuilder("sh", "-c", "kill -STOP $0; sleep 1.5; kill -CONT $0", pid).start();
        assertThat(freezer.waitFor()).isZero();
    }

    static final class SaysStoodStill implements TestExecutionExceptionHandler {
        @Override
        public void handleTestExecutionException(ExtensionContext context, Throwable failure) {
            assertThat(failure).isInstanceOf(ConditionTimeoutException.class);
            assertThat(failure.getSuppressed())
                    .singleElement()
                    .asString()
                    .containsPattern("This JVM stood still for \\d{4,} ms");
        }
    }

    /** A busy machine may really stall this test. */
    static final class SaysEither implements TestExecutionExceptionHandler {
        @Override
        public void handleTestExecutionException(ExtensionContext context, Throwable failure) {
            assertThat(failure.getSuppressed())
                    .singleElement()
                    .asString()
                    .containsPattern("This JVM (never )?stood still");
        }
    }

    static final class SaysNothing implements TestExecutionExceptionHandler {
        @Override
        public void handleTestExecutionException(ExtensionContext context, Throwable failure) {
            assertThat(failure).hasMessageContaining("holders").hasNoSuppressedExceptions();
        }
    }
}
