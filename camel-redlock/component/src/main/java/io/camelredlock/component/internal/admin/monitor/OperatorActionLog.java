// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.monitor;

import io.camelredlock.core.RedlockException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs what an operator asks for, and each refusal, so that the log shows who caused a change such as a freed lock or a
 * resignation. The engine logs the changes that follow.
 *
 * @param caller how the request came and, if known, from whom
 */
public record OperatorActionLog(String caller) {

    public static final OperatorActionLog JMX = new OperatorActionLog("JMX");

    private static final Logger LOG = LoggerFactory.getLogger(OperatorActionLog.class);

    public void asked(String action) {
        LOG.info("An operator ({}) asks this member to {}", SafeText.line(caller), action);
    }

    /** Makes a request, and logs if it fails or is refused. */
    public <T> T attempt(Supplier<T> request) {
        try {
            return request.get();
        } catch (RedlockException | IllegalStateException | IllegalArgumentException failure) {
            failed(failure);
            throw failure;
        }
    }

    private void failed(RuntimeException failure) {
        String reason = String.valueOf(failure.getMessage());
        LOG.info("The request of an operator ({}) failed: {}", SafeText.line(caller), SafeText.line(reason));
    }

    /** Logs the refusal, and returns the exception for the caller. */
    public IllegalStateException refused(String reason) {
        IllegalStateException refusal = new IllegalStateException(reason);
        failed(refusal);
        return refusal;
    }
}
