// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.camelredlock.component.internal.exchange.outage.SourceRoutes;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.spi.PropertiesFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the jar adds to the start of routes that use no lock. */
@Tag("camel-contract")
final class LinearStartTest {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPlaceholderIsResolvedAtMostOnceMoreThanByCamel(boolean isRunning) throws Exception {
        Map<String, Integer> byCamel = lookUps(false, isRunning);

        assertThat(lookUps(true, isRunning))
                .hasSize(40)
                .allSatisfy((key, count) -> assertThat(count - 1).as(key).isLessThanOrEqualTo(byCamel.get(key)));
    }

    private static Map<String, Integer> lookUps(boolean withOurs, boolean isRunning) throws Exception {
        Map<String, Integer> counts = new ConcurrentHashMap<>();
        try (CamelContext context = context(withOurs)) {
            context.getPropertiesComponent().addPropertiesFunction(new PropertiesFunction() {
                @Override
                public String getName() {
                    return "vault";
                }

                @Override
                public String apply(String key) {
                    counts.merge(key, 1, Integer::sum);
                    return "50";
                }
            });
            if (isRunning) {
                context.start();
            }
            RouteBuilder.addRoutes(context, r -> {
                for (int i = 0; i < 10; i++) {
                    r.from("seda:in%d?pollTimeout={{vault:a%<d}}".formatted(i)).to("direct:work" + i);
                    r.from("direct:work%d?timeout={{vault:b%<d}}".formatted(i))
                            .to("direct:shared?timeout={{vault:c%d}}".formatted(i))
                            .toD("direct:shared?timeout={{vault:d%d}}".formatted(i));
                }
                r.from("direct:shared").log("done");
            });
            context.start();
            return Map.copyOf(counts);
        }
    }

    /**
     * Each consumer reaches all other routes. Allocated bytes stand for the work, because load does not change them.
     */
    @Test
    @Tag("slow")
    void theStartAllocatesLittleMoreThanThatOfCamel() throws Exception {
        allocated(true, 2); // loads the classes

        assertThat(allocated(true, 200)).isLessThan(2 * allocated(false, 200));
    }

    private static long allocated(boolean withOurs, int consumers) throws Exception {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (CamelContext context = context(withOurs)) {
            RouteBuilder.addRoutes(context, r -> {
                for (int i = 0; i < consumers; i++) {
                    r.from("seda:in" + i).autoStartup(false).to("direct:work0");
                    r.from("direct:work" + i).to("direct:work" + (i + 1));
                }
            });
            long before = threads.getCurrentThreadAllocatedBytes();
            context.start();
            return threads.getCurrentThreadAllocatedBytes() - before;
        }
    }

    private static CamelContext context(boolean withOurs) {
        DefaultCamelContext context = new DefaultCamelContext(false);
        context.disableJMX();
        context.build();
        SourceRoutes.of(context);
        if (!withOurs) {
            context.getLifecycleStrategies()
                    .removeIf(listener -> listener.getClass().getName().startsWith("io.camelredlock."));
        }
        return context;
    }
}
