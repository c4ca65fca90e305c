// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

final class LockTakenExceptionTest {

    /** Camel's error handler adds the failure of an earlier attempt in this way. */
    @Test
    void theApplicationsOwnTimeoutDoesNotReplaceTheAdvice() {
        LockTakenException taken = new LockTakenException(List.of("order"), Optional.empty());
        taken.addSuppressed(new TimeoutException("The payment service did not answer."));

        assertThat(taken).hasMessageEndingWith("timeout. Raise timeout, or try again later");
    }

    @Test
    void adviceEndsTheMessageAndIsASuppressedTimeout() {
        LockTakenException taken = new LockTakenException(List.of("order"), Optional.empty());

        taken.advise("The pool is empty.");

        assertThat(taken).hasMessageEndingWith("timeout. The pool is empty.");
        assertThat(taken.getSuppressed()).singleElement().isInstanceOf(TimeoutException.class);
    }
}
