// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.steps;

import java.lang.StackWalker.StackFrame;
import java.util.Iterator;
import java.util.stream.Stream;

/**
 * Tells whether the application's own code has called the step that this thread runs. Such code may catch an
 * {@link Error}, so {@link PollerErrorGuard} must let the Error reach it. The model of a route cannot show such a
 * caller, because any bean or expression may call a route. A walk of the stack is slow, so ask only after an
 * {@link Error}. Thread-safe.
 */
final class CallStack {

    private CallStack() {}

    /**
     * Loads the classes that a walk needs, before there is an Error. A class whose initializer met a full stack or heap
     * would stay unusable in the whole JVM.
     */
    static void preload() {
        hasProducerTemplate();
        hasApplicationCaller();
    }

    /**
     * Whether a ProducerTemplate is on the stack. That is also true on the thread of an asynchronous send, whose Error
     * must not fail a sender that does not wait for it.
     */
    static boolean hasProducerTemplate() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().endsWith("ProducerTemplate")));
    }

    /**
     * Whether foreign code has asked Camel to process an exchange. Code that only runs a task or a callback of Camel,
     * as a thread pool or a JdbcTemplate does, does not count.
     */
    static boolean hasApplicationCaller() {
        return StackWalker.getInstance().walk(CallStack::hasApplicationCallerIn);
    }

    private static boolean hasApplicationCallerIn(Stream<StackFrame> stack) {
        boolean callsProcess = false;
        Iterator<StackFrame> frames = stack.iterator();
        while (frames.hasNext()) {
            StackFrame frame = frames.next();
            if (isCamelOrOurs(frame.getClassName())) {
                callsProcess = frame.getMethodName().startsWith("process");
            } else if (callsProcess) {
                return true;
            }
        }
        return false;
    }

    private static boolean isCamelOrOurs(String className) {
        return className.startsWith("org.apache.camel.") || className.startsWith("io.camelredlock.component.internal.");
    }
}
