// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.stop;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.harness.Samples;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNodes;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.cluster.CamelClusterEventListener;
import org.apache.camel.cluster.CamelClusterView;
import org.apache.camel.impl.DefaultCamelContext;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The stops that end the JVM: the twin test's SIGTERM, and {@code System.exit} in code that the stop would wait for.
 */
@Tag("slow")
@Tag("scenario")
@Tag("matrix")
final class StopOfJvmIT {

    @TestFactory
    Stream<DynamicTest> locksChangeNothingAtSigterm(@TempDir Path folder) {
        StopTwins twins = new StopTwins(folder);
        return Samples.of(StopCase.inChildJvms(), 2).stream()
                .map(played -> dynamicTest(played.toString(), () -> twins.compare(played)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"work", "listener", "route"})
    void theStopDoesNotWaitForCodeThatEndsTheJvm(String caller) {
        List<String> lines = new CopyOnWriteArrayList<>();
        try (RedisNodes nodes = RedisNodes.start(1);
                JvmProcess jvm = JvmProcess.of(Exiting.class)
                        .jvmOptions("-XX:TieredStopAtLevel=1")
                        .arguments(nodes.addresses(), caller)
                        .onLine(lines::add)
                        .start()) {
            assertThat(jvm.awaitExit(PATIENCE)).isPresent();
            assertThat(lines).containsSubsequence(caller + " exits", "stopped");
        }
    }

    /** Camel alone, with a shutdown hook. The listener and the route answer the loss of the leadership with an exit. */
    static final class Exiting {

        private Exiting() {}

        public static void main(String... arguments) throws Exception {
            RedlockClusterService service = new RedlockClusterService();
            service.setNodes(arguments[0]);
            service.setKeyPrefix("redlock:");
            CamelContext camel = new DefaultCamelContext();
            camel.getShutdownStrategy().setTimeout(3600);
            camel.addService(service);
            CountDownLatch gained = new CountDownLatch(2);
            RouteBuilder.addRoutes(camel, routes -> {
                routes.from("redlock:orders").to("direct:event");
                routes.from("direct:event").process(exchange -> {
                    String event = exchange.getMessage().getBody(String.class);
                    if (event.equals("gained")) {
                        gained.countDown();
                    }
                    exitIf(event.equals("lost"), "route", arguments[1]);
                });
            });
            CamelClusterView view = service.getView("orders");
            view.addEventListener((CamelClusterEventListener.Leadership) (same, leader) -> {
                boolean leads = leader != null && leader.isLocal();
                exitIf(!leads && gained.getCount() == 0, "listener", arguments[1]);
                if (leads) {
                    gained.countDown();
                }
            });
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                camel.stop();
                System.out.println("stopped");
            }));
            camel.start();
            gained.await();
            Redlock engine = service.redlock();
            engine.use(engine.request("order"), (lease, signal) -> exitIf(true, "work", arguments[1]));
            System.exit(0);
        }

        private static boolean exitIf(boolean due, String caller, String chosen) {
            if (due && caller.equals(chosen)) {
                System.out.println(caller + " exits");
                System.exit(1);
            }
            return false;
        }
    }
}
