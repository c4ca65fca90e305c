// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.routes;

import io.camelredlock.benchmarks.clients.ClientProcess;
import io.camelredlock.component.RedlockAdmin;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.cluster.CamelClusterService;
import org.apache.camel.main.Main;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/**
 * A JVM that starts {@link CallingRoutes}. It reads the address of its cluster service, a folder, and a line such as
 * {@code main SEPARATE 10}, which it answers once each poller has passed a message. Then it reads one order a line.
 * Every answer is 0, because the benchmark measures the process from outside.
 */
public final class StartingMember {

    private StartingMember() {}

    public static void main(String[] arguments) throws Exception {
        ComparedCamel.exitOnFailure();
        String name = arguments[0];
        BufferedReader orders = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        String address = orders.readLine();
        String folder = orders.readLine();
        String[] words = orders.readLine().split(" ", -1);
        String lock = name.equals(ClientProcess.PLAIN_CAMEL) ? "log:lock" : "redlock:orders?lockName=${file:name}";
        CallingRoutes routes =
                new CallingRoutes(CallingRoutes.Shape.valueOf(words[1]), Integer.parseInt(words[2]), folder, lock);
        CamelContext context = words[0].equals("boot")
                ? OnSpringBoot.start(name, address, routes)
                : startCamelMain(ComparedCamel.clusterService(name, address), routes);
        routes.awaitPollers();
        System.out.println(0);
        for (String order = orders.readLine(); order != null; order = orders.readLine()) {
            switch (order) {
                case "addOne" ->
                    RouteBuilder.addRoutes(
                            context, late -> late.from("direct:late").log("late"));
                case "overview" -> readOverview(context);
                default -> throw new IllegalArgumentException("unknown order: " + order);
            }
            System.out.println(0);
        }
        Runtime.getRuntime().halt(0);
    }

    private static CamelContext startCamelMain(CamelClusterService service, RouteBuilder routes) {
        Main main = new Main();
        main.bind("cluster", service);
        main.configure().addRoutesBuilder(routes);
        main.start();
        return main.getCamelContext();
    }

    /** Checks that fail early would look fast. */
    private static void readOverview(CamelContext context) {
        String findings = String.valueOf(
                new RedlockAdmin(context, null, "a benchmark").overview().get("findings"));
        if (findings.contains("unchecked") || !findings.contains("pre-move")) {
            throw new IllegalStateException("the routes have not been checked: " + findings);
        }
    }

    /** A class of its own, because the JVM of Camel Main lacks Spring's jars. */
    @EnableAutoConfiguration
    static class OnSpringBoot {

        /** Our starter creates its service from a property. */
        static CamelContext start(String name, String address, RouteBuilder routes) {
            SpringApplication application = new SpringApplication(OnSpringBoot.class);
            application.addInitializers(spring -> {
                spring.getBeanFactory().registerSingleton("routes", routes);
                if (name.equals(ClientProcess.PLAIN_CAMEL)) {
                    spring.getBeanFactory().registerSingleton("cluster", ComparedCamel.clusterService(name, address));
                }
            });
            return application
                    .run(
                            "--spring.main.banner-mode=off",
                            "--logging.level.root=off",
                            "--camel.cluster.redlock.nodes=" + address,
                            "--camel.cluster.redlock.key-prefix=redlock:")
                    .getBean(CamelContext.class);
        }
    }
}
