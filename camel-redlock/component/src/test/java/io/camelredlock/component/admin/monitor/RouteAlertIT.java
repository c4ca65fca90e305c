// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.fixture.TwoMembers;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.component.micrometer.routepolicy.MicrometerRoutePolicyFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The manual's alert for a route that completes nothing reads real meters, which count as its tests with promtool
 * assume.
 */
@Tag("camel-contract")
final class RouteAlertIT extends TwoMembers {

    private static final Path RULE = Path.of("../../src-docs/monitoring/route-alert.yaml");

    @Test
    void theDifferenceOfItsTwoCountersRisesOnlyWithASuccess() throws Exception {
        MeterRegistry leader = start(a);
        await().until(() -> a.consumes("import"));
        MeterRegistry follower = start(b);

        try (ProducerTemplate sender = a.context.createProducerTemplate()) {
            send(sender, "succeeds");
            assertThat(counters(leader)).containsExactly(1.0, 0.0);
            send(sender, "is handled");
            assertThat(counters(leader)).containsExactly(2.0, 1.0);
            send(sender, "is a dead letter");
            assertThat(counters(leader)).containsExactly(3.0, 2.0);
            send(sender, "fails");
            assertThat(counters(leader)).containsExactly(3.0, 2.0);
        }
        assertThat(counters(follower)).containsExactly(0.0, 0.0);

        assertThat(paused(follower)).isZero();
        new RedlockAdmin(a.context, null, "test").pause("inbox", "a test", null);
        await().until(() -> paused(leader) == 1 && paused(follower) == 1);
        assertThat(counters(leader)).containsExactly(3.0, 2.0);
    }

    private static MeterRegistry start(TestMember member) throws Exception {
        MeterRegistry registry = new SimpleMeterRegistry();
        member.context.getRegistry().bind("metricsRegistry", registry);
        member.context.addRoutePolicyFactory(new MicrometerRoutePolicyFactory());
        member.service.setClusterActions(true);
        member.route(TestRoutes.of(r -> {
                    r.errorHandler(r.deadLetterChannel("log:dead?level=OFF"));
                    r.onException(IOException.class).handled(true);
                    r.onException(IllegalStateException.class).handled(false).to("log:failed?level=OFF");
                    r.from("master:inbox:direct:items").routeId("import").process(exchange -> {
                        switch (exchange.getMessage().getBody(String.class)) {
                            case "is handled" -> throw new IOException("the item is unreadable");
                            case "is a dead letter" -> throw new IllegalArgumentException("the item is invalid");
                            case "fails" -> throw new IllegalStateException("the database is down");
                            default -> {}
                        }
                    });
                }))
                .start();
        return registry;
    }

    private static void send(ProducerTemplate sender, String item) {
        boolean hasFailed = sender.send(
                        "direct:items", exchange -> exchange.getMessage().setBody(item))
                .isFailed();
        assertThat(hasFailed).as(item).isEqualTo(item.equals("fails"));
    }

    /** The successes and the handled failures, as the rule selects them. */
    private static List<Double> counters(MeterRegistry registry) throws IOException {
        return select(registry, "increase");
    }

    private static double paused(MeterRegistry registry) throws IOException {
        return select(registry, "max\\(max_over_time").get(0);
    }

    /** Reads each series that the rule passes to the function, by its name and its first label. */
    private static List<Double> select(MeterRegistry registry, String function) throws IOException {
        return Pattern.compile(function + "\\((\\w+)\\{(\\w+)=\"(\\w+)\"")
                .matcher(Files.readString(RULE))
                .results()
                .flatMap(selector -> registry.getMeters().stream()
                        .filter(meter -> prometheusName(meter).equals(selector.group(1)))
                        .filter(meter -> selector.group(3).equals(meter.getId().getTag(selector.group(2)))))
                .map(meter -> meter.measure().iterator().next().getValue())
                .toList();
    }

    private static String prometheusName(Meter meter) {
        String unit = meter.getId().getBaseUnit();
        return meter.getId().getName().replace('.', '_')
                + (unit == null ? "" : "_" + unit)
                + (meter instanceof Counter ? "_total" : "");
    }
}
