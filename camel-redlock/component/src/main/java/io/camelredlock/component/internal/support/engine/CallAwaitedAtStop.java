// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.engine;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;

/**
 * A call of the application's code that a stopping context waits for, unless the stop itself keeps it from ending. The
 * stack of the call's thread shows that. If we fail to recognise it, the stop waits for its timeout, which is the safe
 * side.
 *
 * @param name says in the log what the code is
 * @param thread empty while the code waits for a thread
 */
public record CallAwaitedAtStop(
        CamelContext context, String name, BooleanSupplier hasEnded, Supplier<Optional<Thread>> thread) {

    private static final String LOCK = ReentrantLock.class.getName();

    /** Whether the code has ended, or will not go on before the stop has ended. Any thread may ask. */
    public boolean isOver() {
        return hasEnded.getAsBoolean()
                || thread.get()
                        .filter(running -> isExiting(running) || waitsForContext(running))
                        .isPresent();
    }

    /**
     * Whether the stop must still wait for the code. Unlike {@link #isOver}, this also recognises code that runs the
     * stop itself, or waits for any lock of the stopping thread. So only that thread may ask.
     */
    public boolean holdsStopUp() {
        return !isOver()
                && thread.get().filter(CallAwaitedAtStop::waitsForThisThread).isEmpty();
    }

    /** Whether the thread has asked for an end of the application that is already under way, and waits for that. */
    public static boolean isEndingApplication(Thread thread) {
        return isExiting(thread) || waitsForLockOf(thread, "org\\.springframework\\S+AbstractApplicationContext");
    }

    /** Whether the thread is in {@code System.exit}. That waits for the shutdown hooks, one of which runs the stop. */
    private static boolean isExiting(Thread thread) {
        return classesOnStack(thread).anyMatch("java.lang.Shutdown"::equals);
    }

    /**
     * Whether the thread waits for the lock of the stopping context. Camel holds that throughout the stop, and
     * {@code stopRoute} and its like need it.
     */
    private boolean waitsForContext(Thread running) {
        return context.isStopping() && waitsForLockOfContext(running);
    }

    /** Whether the thread waits for the lock that Camel holds while it stops a route or the context. */
    public static boolean waitsForLockOfContext(Thread running) {
        return waitsForLockOf(running, "org\\.apache\\.camel\\S+CamelContext");
    }

    /** Whether the thread has asked Camel to stop or suspend routes, and waits for their work. */
    public static boolean stopsRoutes(Thread thread) {
        return classesOnStack(thread).anyMatch("org.apache.camel.impl.engine.DefaultShutdownStrategy"::equals);
    }

    private static boolean waitsForLockOf(Thread thread, String classPattern) {
        List<String> top = classesOnStack(thread)
                .dropWhile(type -> !type.equals(LOCK) && isOfJdk(type))
                .limit(2)
                .toList();
        return top.size() == 2
                && top.get(0).equals(LOCK)
                && top.get(1).matches(classPattern)
                && thread.getState() == Thread.State.WAITING;
    }

    private static boolean isOfJdk(String type) {
        return type.startsWith("java.") || type.startsWith("jdk.");
    }

    private static Stream<String> classesOnStack(Thread thread) {
        return Stream.of(thread.getStackTrace()).map(StackTraceElement::getClassName);
    }

    private static boolean waitsForThisThread(Thread running) {
        ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(running.threadId()); // null if virtual
        return running.equals(Thread.currentThread())
                || (info != null
                        && info.getLockOwnerId() == Thread.currentThread().threadId());
    }
}
