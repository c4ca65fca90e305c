// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.monitor;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockConstants;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;

/**
 * A member JVM with default options, whose only argument is the address of Redis. It obeys the lines {@code lock},
 * {@code free}, {@code work}, {@code stop} and {@code finish} on standard input, and prints {@code locked} and {@code
 * working}.
 */
final class DayInTheLifeMember extends RouteBuilder {

    static final String LOCK = "order/\"7\"\n[main] ERROR forged";

    private final CountDownLatch finish = new CountDownLatch(1);
    private volatile boolean hasWork;

    public static void main(String[] arguments) throws Exception {
        RedlockClusterService service = new RedlockClusterService();
        service.setNodes(arguments[0]);
        service.setKeyPrefix("redlock:");
        service.setMemberId("b");
        DayInTheLifeMember member = new DayInTheLifeMember();
        DefaultCamelContext context = new DefaultCamelContext();
        context.disableJMX();
        context.addService(service);
        context.addRoutes(member);
        context.start();
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        commands.lines().forEach(member::obey);
    }

    @Override
    public void configure() {
        from("master:orders:timer:orders?period=100").process(exchange -> {
            if (hasWork) {
                System.out.println("working");
                finish.await();
            }
        });
        from("direct:lock").to("redlock:order").process(exchange -> {
            System.out.println("locked");
            finish.await();
        });
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the test reads the log
    private void obey(String command) {
        RedlockAdmin admin = new RedlockAdmin(getContext(), null, "test");
        switch (command) {
            case "lock" ->
                getContext()
                        .createProducerTemplate()
                        .asyncRequestBodyAndHeader("direct:lock", "", RedlockConstants.OVERRIDE_RESOURCE, LOCK);
            case "free" -> admin.free(LOCK, String.valueOf(admin.holder(LOCK).get("grant")));
            case "work" -> hasWork = true;
            case "finish" -> finish.countDown();
            case "stop" -> new Thread(this::stopAndExit).start();
            default -> throw new IllegalArgumentException(command);
        }
    }

    private void stopAndExit() {
        getContext().stop();
        System.exit(0);
    }
}
