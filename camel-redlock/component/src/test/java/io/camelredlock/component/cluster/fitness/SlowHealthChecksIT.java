// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.fitness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.LeavingLeader;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.camel.Route;
import org.apache.camel.health.HealthCheckResultBuilder;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.apache.camel.impl.health.AbstractHealthCheck;
import org.apache.camel.support.DefaultConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A leader calls the health checks of its consumers, which may each ask a distant server. */
@Tag("slow")
final class SlowHealthChecksIT extends LeavingLeader {

    private static final int SOURCES = 32;

    private final AtomicInteger checks = new AtomicInteger();

    @Test
    void aHandOverDoesNotQueueBehindThem() throws Exception {
        lead(SOURCES, () -> LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(400)));
        await().until(() -> checks.get() >= SOURCES / 2);

        int before = checks.get();
        end("disable");
        awaitEndOfLease();

        assertThat(checks.get() - before).as("checks during the hand-over").isLessThan(SOURCES * 3 / 2);
    }

    @Tag("lengthy")
    @Test
    void hungOnesTakeALimitedNumberOfThreads() throws Exception {
        lead(3 * SOURCES, () -> hang());

        await().during(Duration.ofSeconds(4)).until(() -> checks.get() == 32);
    }

    @Tag("lengthy")
    @Test
    void aFewHungOnesLeaveTheOthersRunning() throws Exception {
        AtomicInteger calls = new AtomicInteger();
        lead(SOURCES, () -> {
            if (calls.incrementAndGet() <= 6) {
                hang();
            }
        });

        await().until(() -> checks.get() > 3 * SOURCES);
    }

    private void lead(int sources, Runnable check) throws Exception {
        a.service.setResignWhenFailing(30_000); // The leader then calls each check once a second.
        start(r -> {
            r.from("direct:orders")
                    .routePolicy(ClusteredRoutePolicy.forNamespace("orders"))
                    .log("works");
            for (int i = 0; i < sources; i++) {
                r.from("direct:source" + i)
                        .routePolicy(ClusteredRoutePolicy.forNamespace("source" + i))
                        .log("works");
            }
        });
        for (Route route : a.context.getRoutes()) {
            await().pollDelay(0, TimeUnit.SECONDS)
                    .until(() -> a.context
                            .getRouteController()
                            .getRouteStatus(route.getRouteId())
                            .isStarted());
            ((DefaultConsumer) route.getConsumer()).setHealthCheck(new SlowCheck(check));
        }
    }

    private final class SlowCheck extends AbstractHealthCheck {
        private final Runnable check;

        SlowCheck(Runnable check) {
            super("source");
            this.check = check;
            setCamelContext(a.context);
        }

        @Override
        protected void doCall(HealthCheckResultBuilder builder, Map<String, Object> options) {
            checks.incrementAndGet();
            check.run();
            builder.up();
        }
    }
}
