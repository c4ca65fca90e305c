// SPDX-License-Identifier: Apache-2.0
package referee;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.slf4j.LoggerFactory;

/** The JVM of one run. It schedules the classes itself, because JUnit would stop all others for an isolated one. */
public final class Worker {

    static final Path CLASSES = Path.of("classes");
    static final Path REPORT = Path.of("report");

    private static final Duration CLASS_LIMIT = Duration.ofMinutes(5);

    private Worker() {}

    /** The argument is the number of classes that run at once. */
    public static void main(String[] arguments) throws Exception {
        ProcessHandle.current()
                .parent()
                .orElseThrow()
                .onExit()
                .thenRun(() -> Runtime.getRuntime().halt(1));
        Files.createFile(REPORT);
        LoggerFactory.getILoggerFactory(); // SLF4J would replay early warnings on the thread of another test
        List<Callable<Void>> classes = new ArrayList<>();
        for (String name : Files.readAllLines(CLASSES)) {
            classes.add(() -> {
                runWithLimit(name);
                return null;
            });
        }
        Executors.newFixedThreadPool(Integer.parseInt(arguments[0])).invokeAll(classes);
        Runtime.getRuntime().halt(0); // some tests leave threads behind
    }

    private static void runWithLimit(String testClass) throws InterruptedException {
        Evidence evidence = new Evidence(testClass);
        FutureTask<Void> run = new FutureTask<>(() -> run(testClass, evidence), null);
        new Thread(run, "main").start();
        try {
            run.get(CLASS_LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException failed) {
            evidence.failed(failed);
        } catch (TimeoutException hangs) {
            evidence.report(Finding.Kind.LATE, "The class has not ended within " + CLASS_LIMIT);
        }
    }

    private static void run(String testClass, Evidence evidence) {
        evidence.collectOnThisThread();
        TestExecutionListener listener = new TestExecutionListener() {
            @Override
            public void executionStarted(TestIdentifier test) {
                evidence.begin(test.getLegacyReportingName());
            }

            @Override
            public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                if (result.getStatus() == TestExecutionResult.Status.FAILED) {
                    evidence.failed(result.getThrowable().orElseThrow());
                } else if (test.isTest() && result.getStatus() == TestExecutionResult.Status.SUCCESSFUL) {
                    evidence.report(Finding.Kind.PASSED, "");
                }
            }
        };
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(testClass))
                                .enableImplicitConfigurationParameters(false)
                                .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "true")
                                .build(),
                        listener);
    }
}
