// SPDX-License-Identifier: Apache-2.0
package quickstart;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.testkit.RedisNodes;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.main.Main;
import org.apache.camel.main.SimpleMainShutdownStrategy;

/** One member. Enter stops its routes but not its Redis, so that another member takes over. */
public class Quickstart extends RouteBuilder {
    public static void main(String[] args) throws Exception {
        String nodes = System.getProperty("nodes");
        RedlockClusterService cluster = new RedlockClusterService();
        cluster.setNodes(nodes != null ? nodes : RedisNodes.start(1).addresses());
        cluster.setKeyPrefix("redlock-quickstart:");
        Main main = new Main();
        // Camel's default strategy adds a shutdown hook, which can block the one below for a minute.
        main.setShutdownStrategy(new SimpleMainShutdownStrategy());
        main.bind("cluster", cluster);
        main.configure().addRoutesBuilder(new Quickstart());
        main.start();
        Runtime.getRuntime().addShutdownHook(new Thread(main::stop));
        System.out.println(
                nodes != null
                        ? "Press Enter in the first terminal, and this member takes over."
                        : "Start a second member with \"-Dnodes=" + cluster.getNodes() + "\" and press Enter here.");
        if (System.in.read() >= 0) {
            main.stop();
            System.out.println("This member has stopped its routes, so another member takes over.");
            System.out.println(
                    nodes != null
                            ? "Press Ctrl+C to exit."
                            : "This terminal keeps running Redis for the other member. Press Ctrl+C to end it.");
        }
        Thread.currentThread().join();
    }

    @Override
    public void configure() {
        // Runs on one member at a time.
        from("master:reports:timer:reports?period=2000").log("This member alone writes the report");

        // Runs on all members, but never on the same order at once.
        from("timer:orders?period=1000")
                .setHeader("order", simple("${random(3)}"))
                .to("redlock:orders?lockName=order-${header.order}")
                .log("Working on order ${header.order}");
    }
}
