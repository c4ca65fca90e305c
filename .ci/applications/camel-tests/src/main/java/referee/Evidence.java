// SPDX-License-Identifier: Apache-2.0
package referee;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.FailedToCreateRouteException;
import org.apache.camel.FailedToStartRouteException;

/** Collects what happens in the tests of one class, on its thread and on those that it starts. Thread-safe. */
final class Evidence {

    private static final String OURS = "io.camelredlock.";
    private static final Evidence OF_NO_TEST = new Evidence(Evidence.class.getName());
    private static final ThreadLocal<Evidence> CURRENT = new InheritableThreadLocal<>();

    private final String testClass;
    private final List<CamelContext> contexts = new CopyOnWriteArrayList<>();
    private final Set<Finding> reported = ConcurrentHashMap.newKeySet();
    private volatile String test = "";

    Evidence(String testClass) {
        this.testClass = testClass;
    }

    static Evidence current() {
        return Objects.requireNonNullElse(CURRENT.get(), OF_NO_TEST);
    }

    void collectOnThisThread() {
        CURRENT.set(this);
    }

    void begin(String name) {
        test = name;
        contexts.removeIf(CamelContext::isStopped);
    }

    List<CamelContext> contexts() {
        return contexts;
    }

    void failed(Throwable failure) {
        thrown(failure);
        boolean ofStart = chain(failure)
                .anyMatch(cause -> cause instanceof FailedToCreateRouteException
                        || cause instanceof FailedToStartRouteException
                        || Stream.of(cause.getStackTrace()).anyMatch(Evidence::startsContext));
        report(ofStart ? Finding.Kind.NOT_STARTED : Finding.Kind.FAILED, failure.toString());
    }

    private static boolean startsContext(StackTraceElement frame) {
        return frame.getClassName().endsWith(".AbstractCamelContext")
                && frame.getMethodName().equals("start");
    }

    /** Our wrappers are in every stack trace, so the topmost frame outside the JDK decides who has thrown. */
    void thrown(Throwable failure) {
        chain(failure)
                .forEach(cause -> Stream.of(cause.getStackTrace())
                        .filter(frame -> frame.getModuleName() == null)
                        .findFirst()
                        .filter(frame -> frame.getClassName().startsWith(OURS))
                        .ifPresent(frame -> thrownByUs(cause, frame)));
    }

    private void thrownByUs(Throwable failure, StackTraceElement frame) {
        // Camel's own steps answer a stop or an interrupt in the same way.
        if (!(failure instanceof RejectedExecutionException || failure instanceof InterruptedException)) {
            boolean mayBeOfLoad = failure.getClass().getName().startsWith(OURS);
            report(mayBeOfLoad ? Finding.Kind.LATE : Finding.Kind.THROWN, failure + " at " + frame);
        }
    }

    /** Some tests build a cycle of causes. */
    private static Stream<Throwable> chain(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(20)
                .flatMap(cause -> Stream.concat(Stream.of(cause), Stream.of(cause.getSuppressed())));
    }

    /** Writes to a stream, because an interrupt would close a channel. */
    void report(Finding.Kind kind, String detail) {
        Finding found = new Finding(kind, testClass, test, detail);
        if (reported.add(found)) {
            try (OutputStream report = new FileOutputStream(Worker.REPORT.toFile(), true)) {
                report.write((found + "\n").getBytes(StandardCharsets.UTF_8));
            } catch (IOException failed) {
                failed.printStackTrace();
                Runtime.getRuntime().halt(1);
            }
        }
    }
}
