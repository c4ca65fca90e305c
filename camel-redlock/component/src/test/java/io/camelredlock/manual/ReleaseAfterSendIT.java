// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.fixture.EarlierComponent;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNodes;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.camel.Exchange;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The changelog of 0.8.0 advises a {@code release} step after a send to {@code seda:}. It must survive a roll-back. */
@Tag("slow")
@Tag("scenario")
@Tag("upgrade")
@Tag("after-camel-4.14")
final class ReleaseAfterSendIT {

    private static final String NO_RELEASE = "log:sent";
    private static final String PLAIN = "redlock:order?operation=release";
    private static final String ADVISED = PLAIN + "&failIfNotAcquired=false";

    @Test
    void todayTheSenderNeedsTheStep() {
        assertThat(outcomes(JvmProcess.of(Sender.class), ADVISED, NO_RELEASE))
                .containsExactly("sender finished", "sender failed at wait");
    }

    @Test
    void afterARollBackTheStepNeedsItsOption() throws Exception {
        JvmProcess.Builder earlier = JvmProcess.of(Sender.class).classPath(EarlierComponent.V0_7_0.classPath());

        assertThat(outcomes(earlier, ADVISED, PLAIN)).containsExactly("sender finished", "sender failed at step");
    }

    private static List<String> outcomes(JvmProcess.Builder sender, String step, String controlStep) {
        List<String> lines = new CopyOnWriteArrayList<>();
        try (RedisNodes nodes = RedisNodes.start(1);
                JvmProcess jvm = sender.jvmOptions("-XX:TieredStopAtLevel=1")
                        .arguments(nodes.addresses(), step, controlStep)
                        .onLine(lines::add)
                        .start()) {
            assertThat(jvm.awaitExit(PATIENCE.multipliedBy(2))).isPresent();
        }
        return lines.stream().filter(line -> line.startsWith("sender ")).toList();
    }

    /**
     * Locks, sends to a queue, runs a step, and waits for a future that needs the lock. Takes the nodes and the steps
     * to try.
     */
    static final class Sender {

        private Sender() {}

        public static void main(String... arguments) throws Exception {
            for (String step : List.of(arguments).subList(1, arguments.length)) {
                Exchange sent = send(arguments[0], step);
                System.out.println(sent.isFailed() ? "sender failed at " + sent.getProperty("at") : "sender finished");
            }
        }

        private static Exchange send(String nodes, String step) throws Exception {
            try (DefaultCamelContext context = new DefaultCamelContext()) {
                context.getComponent("redlock", RedlockComponent.class)
                        .getConfiguration()
                        .setNodes(nodes);
                ProducerTemplate template = context.createProducerTemplate();
                RouteBuilder.addRoutes(context, r -> {
                    r.from("direct:order")
                            .to("redlock:order")
                            .to("seda:ship")
                            .setProperty("at", r.constant("step"))
                            .to(step)
                            .setProperty("at", r.constant("wait"))
                            .process(exchange ->
                                    template.asyncRequestBody("direct:bill", "").get());
                    r.from("seda:ship").to("log:shipped");
                    r.from("direct:bill").to("redlock:order?timeout=10s");
                });
                context.start();
                return template.send("direct:order", exchange -> {});
            }
        }
    }
}
