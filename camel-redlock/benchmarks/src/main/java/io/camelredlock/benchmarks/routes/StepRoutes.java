// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.routes;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.model.SplitDefinition;

/**
 * A JVM whose timer and folder routes split a list, and set a header for each line, once or several times. It reads one
 * order a line, and answers each with a number.
 */
public final class StepRoutes {

    public static final int LINES = 2_000;

    private static final ThreadMXBean THREADS = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    private static final List<String> BODY = Collections.nCopies(LINES, "line");

    private final CamelContext context = new DefaultCamelContext();
    private final Map<String, Semaphore> turns = new HashMap<>();
    private final Semaphore ended = new Semaphore(0);

    // The semaphores pass these between the threads.
    private long cpuNanos;
    private long bytes;

    private StepRoutes() {}

    public static void main(String[] arguments) throws Exception {
        ComparedCamel.exitOnFailure();
        StepRoutes routes = new StepRoutes();
        Scanner orders = new Scanner(System.in, StandardCharsets.UTF_8);
        routes.start(arguments[0], orders.nextLine());
        while (orders.hasNextLine()) {
            String order = orders.nextLine();
            System.out.println(order.equals("bytes") ? routes.bytes : routes.lap(order));
        }
        System.exit(0);
    }

    private void start(String name, String address) throws Exception {
        ComparedCamel.addClusterService(context, name, address);
        context.start();
    }

    /** Lets one exchange through the route "URI STEPS", and returns the CPU time of its thread. */
    private long lap(String route) throws Exception {
        if (!turns.containsKey(route)) {
            String[] words = route.split(" ", 2);
            // A baseline shares the Redis, and must lead too.
            String uri = words[0].replace(
                    "master:", "master:" + ProcessHandle.current().pid());
            turns.put(route, add(uri, Integer.parseInt(words[1])));
        }
        turns.get(route).release();
        if (!ended.tryAcquire(1, TimeUnit.MINUTES)) {
            throw new IllegalStateException("the route " + route + " did not finish its lap");
        }
        return cpuNanos;
    }

    /** Completes the URI so that its consumer always has a next exchange. */
    private String consumerOf(String uri) throws IOException {
        if (!uri.endsWith("file:")) {
            return uri + turns.size() + "?delay=0&period=1&fixedRate=false";
        }
        Path inbox = Files.createTempDirectory(Path.of("target", "step-cost"), "inbox");
        Files.writeString(inbox.resolve("lines"), "line");
        return uri + inbox + "?noop=true&idempotent=false&initialDelay=0&delay=1";
    }

    private Semaphore add(String uri, int steps) throws Exception {
        Semaphore turn = new Semaphore(0);
        RouteBuilder.addRoutes(context, builder -> {
            SplitDefinition split = builder.from(consumerOf(uri))
                    .process(exchange -> {
                        turn.acquire();
                        exchange.getMessage().setBody(BODY);
                        bytes = THREADS.getCurrentThreadAllocatedBytes();
                        cpuNanos = THREADS.getCurrentThreadCpuTime();
                    })
                    .split(builder.body())
                    .streaming();
            for (int step = 0; step < steps; step++) {
                split.setHeader("name", builder.constant("value"));
            }
            split.end().process(exchange -> {
                cpuNanos = THREADS.getCurrentThreadCpuTime() - cpuNanos;
                bytes = THREADS.getCurrentThreadAllocatedBytes() - bytes;
                ended.release();
            });
        });
        return turn;
    }
}
