// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.schedule;

import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.core.Lease;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;

/**
 * A member JVM with one job, of this or the previous release. Its arguments are the nodes, further options of the
 * step, the cron expression, and the length of the job in tenths of a second. It prints {@code up}, and {@code begins},
 * {@code works}, {@code ends} and {@code loses} with the tick and the machine's monotonic time. SIGTERM stops it with a
 * shutdown timeout that is shorter than the job.
 */
final class DeployedJvm {

    static final Duration TTL = Duration.ofSeconds(2);
    static final long INTERVAL_MILLIS = 2_000;

    private DeployedJvm() {}

    public static void main(String[] arguments) throws Exception {
        CamelContext context = new DefaultCamelContext();
        context.disableJMX();
        context.getShutdownStrategy().setTimeUnit(TimeUnit.MILLISECONDS);
        context.getShutdownStrategy().setTimeout(100);
        RedlockComponent component = context.getComponent("redlock", RedlockComponent.class);
        component.getConfiguration().setNodes(arguments[0]);
        component.getConfiguration().setKeyPrefix("redlock:");
        component.getConfiguration().setTtl(TTL.toMillis());
        RouteBuilder.addRoutes(
                context,
                routes -> routes.from("quartz:job?trigger.timeZone=UTC&cron=" + argument(arguments, 2, "0/2+*+*+*+*+?"))
                        .to("redlock:job?operation=oncePerTick" + argument(arguments, 1, ""))
                        .process(DeployedJvm::begin)
                        .loop(Integer.parseInt(argument(arguments, 3, "10")))
                        .delay(100)
                        .syncDelayed()
                        .end()
                        .process(exchange -> print("works", tickOf(exchange)))
                        .end()
                        .process(exchange -> print("ends", tickOf(exchange))));
        Runtime.getRuntime().addShutdownHook(new Thread(context::stop));
        context.start();
        System.out.println("up");
        Thread.currentThread().join();
    }

    private static String argument(String[] arguments, int index, String otherwise) {
        return arguments.length > index ? arguments[index] : otherwise;
    }

    private static void begin(Exchange exchange) {
        String tick = tickOf(exchange);
        print("begins", tick);
        exchange.getProperty(RedlockConstants.LEASE, Lease.class).addListener((lease, loss) -> print("loses", tick));
    }

    private static String tickOf(Exchange exchange) {
        return exchange.getMessage().getHeader(RedlockConstants.TICK, String.class);
    }

    private static void print(String what, String tick) {
        System.out.println(what + " " + tick + " " + System.nanoTime());
    }
}
