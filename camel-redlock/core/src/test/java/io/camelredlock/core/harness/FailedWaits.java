// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.harness;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Makes a wait that has timed out say whether its JVM stood still meanwhile. A starved JVM rightly loses its leases, so
 * only then does {@code .ci/run} repeat the class. The time counts from the start of the test, because a lease that was
 * lost before the wait began lets it fail too. Other failures, such as a referee's, get no such note and are never
 * repeated.
 *
 * <p>JUnit finds this extension by itself, through the root POM's settings.
 */
public final class FailedWaits implements BeforeAllCallback, BeforeEachCallback, InvocationInterceptor {

    private static final ExtensionContext.Namespace OWN = ExtensionContext.Namespace.create(FailedWaits.class);
    private static final String START = "start";
    private static final Stalls STALLS = new Stalls();

    @Override
    public void beforeAll(ExtensionContext context) {
        beforeEach(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        context.getStore(OWN).put(START, System.nanoTime());
    }

    @Override
    public void interceptBeforeAllMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        explain(invocation, context);
    }

    @Override
    public void interceptBeforeEachMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        explain(invocation, context);
    }

    @Override
    public void interceptTestMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        explain(invocation, context);
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        explain(invocation, context);
    }

    @Override
    public void interceptDynamicTest(
            Invocation<Void> invocation, DynamicTestInvocationContext call, ExtensionContext context) throws Throwable {
        explain(invocation, context);
    }

    @Override
    public void interceptAfterEachMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        explain(invocation, context);
    }

    private static void explain(Invocation<Void> invocation, ExtensionContext context) throws Throwable {
        try {
            invocation.proceed();
        } catch (ConditionTimeoutException | TimeoutException timeout) {
            Duration stall = STALLS.longestSince(
                    Objects.requireNonNull(context.getStore(OWN).get(START, Long.class)));
            timeout.addSuppressed(new Note(
                    stall.isZero()
                            ? "This JVM never stood still for over a second during the test."
                            : "This JVM stood still for " + stall.toMillis() + " ms during the test."));
            throw timeout;
        }
    }

    /** A line in the report of the failure. The build's {@code Verdict} reads it. */
    private static final class Note extends Exception {
        Note(String text) {
            super(text, null, false, false);
        }
    }
}
