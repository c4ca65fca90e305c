// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.steps;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.management.ThreadMXBean;
import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockConfiguration;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNodes;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.camel.CamelContext;
import org.apache.camel.Processor;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Limits what a step costs, in counts that do not depend on the speed of the machine. */
@Tag("slow")
@Tag("scenario")
final class StepCostIT {

    /** The limits are fixed, because a comparison with the previous release would let the cost creep up. */
    private static final Map<String, Long> LIMITS = Map.of(
            "plain bytes", 112L, "plain frames", 28L, "locked bytes", 410L, "locked frames", 30L, "file bytes", 200L);

    @Test
    void aStepAllocatesNoMoreAndIsNoDeeper(@TempDir Path inbox) {
        assertThat(measure(inbox))
                .allSatisfy((figure, cost) -> assertThat(cost).as(figure).isBetween(1L, LIMITS.get(figure)));
    }

    private static Map<String, Long> measure(Path inbox) {
        Map<String, Long> figures = new ConcurrentSkipListMap<>();
        try (RedisNodes nodes = RedisNodes.start(1);
                JvmProcess jvm = JvmProcess.of(Steps.class)
                        .jvmOptions("-XX:TieredStopAtLevel=1") // escape analysis would make the figures vary
                        .arguments(nodes.addresses(), inbox.toString())
                        .onLine(line -> figures.put(line.split("=", 2)[0], Long.valueOf(line.split("=", 2)[1])))
                        .start()) {
            await().atMost(PATIENCE.multipliedBy(3)).until(() -> figures.size() == LIMITS.size());
        }
        return figures;
    }

    /** Runs many steps in one exchange, without a lock and with one. */
    public static final class Steps {

        private static final int ROUNDS = 20_000;
        private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

        private Steps() {}

        public static void main(String[] arguments) throws Exception {
            CamelContext context = new DefaultCamelContext();
            context.disableJMX();
            RedlockConfiguration options =
                    context.getComponent("redlock", RedlockComponent.class).getConfiguration();
            options.setNodes(arguments[0]);
            options.setKeyPrefix("redlock:");
            RouteBuilder.addRoutes(context, r -> {
                addSteps(r.from("direct:plain"));
                addSteps(r.from("direct:locked").to("redlock:a?synchronous=true"));
            });
            context.start();
            ProducerTemplate sender = context.createProducerTemplate();
            for (String route : List.of("plain", "locked")) {
                sender.sendBody("direct:" + route, "loads the classes");
                long before = THREADS.getCurrentThreadAllocatedBytes();
                Object frames = sender.requestBody("direct:" + route, "");
                long bytes = THREADS.getCurrentThreadAllocatedBytes() - before;
                System.out.println(route + " bytes=" + bytes / ROUNDS);
                System.out.println(route + " frames=" + frames);
            }
            System.out.println("file bytes=" + bytesBehindFolder(context, arguments[1]));
            context.stop();
        }

        /** The source delivers again and the route has a catch-all, but it uses none of our features. */
        private static long bytesBehindFolder(CamelContext context, String inbox) throws Exception {
            BlockingQueue<Long> allocated = new LinkedBlockingQueue<>();
            Processor count = exchange -> allocated.add(THREADS.getCurrentThreadAllocatedBytes());
            Files.createFile(Path.of(inbox, "item"));
            RouteBuilder.addRoutes(
                    context,
                    r -> r.from("file:" + inbox + "?initialDelay=0&moveFailed=failed")
                            .onException(Exception.class)
                            .handled(true)
                            .end()
                            .process(count)
                            .loop(ROUNDS)
                            .process(exchange -> {})
                            .end()
                            .process(count));
            long before = allocated.take();
            return (allocated.take() - before) / ROUNDS;
        }

        private static void addSteps(RouteDefinition route) {
            route.loop(ROUNDS)
                    .process(exchange -> {})
                    .end()
                    .process(exchange ->
                            exchange.getMessage().setBody(Thread.currentThread().getStackTrace().length));
        }
    }
}
