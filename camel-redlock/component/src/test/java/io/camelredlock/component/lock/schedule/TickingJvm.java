// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.schedule;

import static io.camelredlock.component.Internals.engineOf;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.internal.support.engine.FeatureCounters;
import io.camelredlock.core.Lease;
import java.time.Duration;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;

/**
 * A member JVM with a slow and a fast schedule. Its argument is the nodes. It prints {@code up}; then {@code begins},
 * {@code ends} and {@code loses} with the schedule, the tick and the machine's monotonic time; and {@code counted} with
 * the number of fast ticks that it has dropped.
 */
final class TickingJvm {

    static final Duration TTL = Duration.ofSeconds(4);
    static final long SLOW_MILLIS = 10_000;
    static final long FAST_MILLIS = 2_000;

    private TickingJvm() {}

    public static void main(String[] arguments) throws Exception {
        RedlockComponent component = LockContext.componentOfAJvm(arguments[0], TTL);
        CamelContext context = component.getCamelContext();
        context.addRoutes(TestRoutes.of(routes -> {
            routes.onCompletion().process(exchange -> printDropped(component));
            schedule(routes, "slow", SLOW_MILLIS, 2_000);
            schedule(routes, "fast", FAST_MILLIS, 500);
        }));
        context.start();
        await().forever().until(() -> component.redlock().hasQuorum());
        System.out.println("up");
        Thread.currentThread().join();
    }

    private static void schedule(RouteBuilder routes, String name, long period, long work) {
        routes.from("quartz:" + name + "?cron=0/" + period / 1_000 + "+*+*+*+*+?")
                .routeId(name)
                .to("redlock:" + name + "?operation=oncePerTick")
                .process(TickingJvm::begin)
                .delay(work)
                .syncDelayed()
                .end()
                .process(exchange -> print("ends", run(exchange)));
    }

    private static void begin(Exchange exchange) {
        String run = run(exchange);
        print("begins", run);
        exchange.getProperty(RedlockConstants.LEASE, Lease.class).addListener((lease, loss) -> print("loses", run));
    }

    private static String run(Exchange exchange) {
        return exchange.getFromRouteId() + " " + exchange.getMessage().getHeader(RedlockConstants.TICK);
    }

    private static void print(String what, String run) {
        System.out.println(what + " " + run + " " + System.nanoTime());
    }

    private static void printDropped(RedlockComponent component) {
        System.out.println("counted " + engineOf(component).counters().get(FeatureCounters.Event.TICK_DROPPED, "fast"));
    }
}
