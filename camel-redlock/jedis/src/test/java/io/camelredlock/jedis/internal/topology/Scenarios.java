// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.testkit.NotPossibleHereException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;

/**
 * Runs scenarios side by side, because they mostly wait for timeouts. {@code -Dtopology.alone=true} runs one at a time, and
 * {@code -Dtopology.runs=20} repeats each.
 */
public final class Scenarios {

    /** One test, which starts and stops its own servers. */
    public interface Scenario {
        void run() throws Exception;
    }

    private static final int AT_ONCE = 5;

    /** JUnit's default timeout does not cover dynamic tests. */
    private static final int TIMEOUT_MINUTES = 10;

    private final ExecutorService threads;
    private final List<DynamicTest> tests = new ArrayList<>();

    public Scenarios() {
        this(AT_ONCE);
    }

    public Scenarios(int atOnce) {
        threads = Executors.newFixedThreadPool(Boolean.getBoolean("topology.alone") ? 1 : atOnce);
    }

    /** Starts the scenario, unless {@code -Dtopology.only} is set and is no part of its name. */
    public Scenarios add(String name, Scenario scenario) {
        int runs = name.contains(System.getProperty("topology.only", "")) ? Integer.getInteger("topology.runs", 1) : 0;
        for (int run = 0; run < runs; run++) {
            Future<String> result = threads.submit(() -> {
                scenario.run();
                return name;
            });
            tests.add(DynamicTest.dynamicTest(name, () -> join(result)));
        }
        return this;
    }

    public List<DynamicTest> tests() {
        threads.shutdown();
        return tests;
    }

    private static void join(Future<String> result) throws Throwable {
        try {
            result.get(TIMEOUT_MINUTES, TimeUnit.MINUTES);
        } catch (TimeoutException hung) {
            result.cancel(true);
            throw hung;
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof NotPossibleHereException missing) {
                Assumptions.abort(missing.toString());
            }
            throw Objects.requireNonNull(failed.getCause());
        }
    }
}
