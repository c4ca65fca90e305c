// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.routes;

import io.camelredlock.benchmarks.clients.ClientProcess;
import io.camelredlock.component.RedlockAdmin;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Scanner;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;

/**
 * A JVM that starts {@link CallingRoutes}. It reads the address of its cluster service, a folder, and then one order a line. It
 * answers each order with the nanoseconds of CPU time that its thread has needed for it.
 */
public final class StartingMember {

    private StartingMember() {}

    public static void main(String[] arguments) throws Exception {
        ComparedCamel.exitOnFailure();
        Scanner orders = new Scanner(System.in, StandardCharsets.UTF_8);
        CamelContext context = new DefaultCamelContext();
        ComparedCamel.addClusterService(context, arguments[0], orders.nextLine());
        String folder = orders.nextLine();
        String lock = arguments[0].equals(ClientProcess.PLAIN_CAMEL)
                ? "log:lock"
                : "redlock:orders?lockName=order-${header.id}";
        while (orders.hasNextLine()) {
            String[] words = orders.nextLine().split(" ", -1);
            long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            switch (words[0]) {
                case "build" -> context.build();
                case "start" -> context.start();
                case "add" -> {
                    RouteBuilder routes = new CallingRoutes(
                            CallingRoutes.Shape.valueOf(words[1]), Integer.parseInt(words[2]), folder, lock);
                    context.addRoutes(routes);
                    context.addTemplatedRoutes(routes);
                }
                case "addOne" ->
                    RouteBuilder.addRoutes(
                            context, routes -> routes.from("direct:late").log("late"));
                case "overview" -> readOverview(context);
                default -> throw new IllegalArgumentException("unknown order: " + words[0]);
            }
            System.out.println(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before);
        }
        System.exit(0);
    }

    /** Checks that fail early would look fast. */
    private static void readOverview(CamelContext context) {
        String findings = String.valueOf(
                new RedlockAdmin(context, null, "a benchmark").overview().get("findings"));
        if (findings.contains("unchecked") || !findings.contains("dead-letter-takes-item")) {
            throw new IllegalStateException("the routes have not been checked: " + findings);
        }
    }
}
