// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.component.fixture.TestRoutes;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.camel.CamelContext;
import org.apache.camel.ProducerTemplate;

/**
 * A member JVM whose threads do 100 ms of work under 5 permits. The arguments are the nodes and the number of threads.
 * It prints {@code up}, starts at the first line of its input, and prints {@code enters} and {@code leaves} with the
 * machine's monotonic time. After a second line, exchanges that enter print {@code stays} and never leave.
 */
final class PermitJvm {

    static final Duration TTL = Duration.ofSeconds(4);

    private PermitJvm() {}

    public static void main(String[] arguments) throws Exception {
        RedlockComponent component = LockContext.componentOfAJvm(arguments[0], TTL);
        CamelContext context = component.getCamelContext();
        AtomicBoolean stuck = new AtomicBoolean();
        context.addRoutes(TestRoutes.of(r -> r.from("direct:call")
                .to("redlock:partner?permits=5&timeout=2m")
                .process(exchange -> {
                    boolean stays = stuck.get();
                    System.out.println((stays ? "stays " : "enters ") + System.nanoTime());
                    Thread.sleep(stays ? Long.MAX_VALUE : 100); // the work
                    System.out.println("leaves " + System.nanoTime());
                })));
        context.start();
        LockContext.awaitConnections(component);
        System.out.println("up");
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        input.readLine();
        ProducerTemplate template = context.createProducerTemplate();
        for (int thread = 0; thread < Integer.parseInt(arguments[1]); thread++) {
            new Thread(() -> call(template)).start();
        }
        stuck.set(input.readLine() != null);
    }

    private static void call(ProducerTemplate template) {
        while (template.getCamelContext().isStarted()) {
            template.send("direct:call", exchange -> {});
        }
    }
}
