// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.component.fixture.Users;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNodes;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.RouteBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;

/**
 * On virtual threads, Camel's pools start a thread for each task, and have no factory that we could replace afterwards.
 */
@Tag("slow")
@Tag("scenario")
@Tag("virtual-threads")
@EnabledForJreRange(min = JRE.JAVA_21)
final class ThreadOriginOnVirtualThreadsIT {

    private static final String RESULT = "result: ";

    @Test
    void eachExchangeStillGetsAVirtualThreadOfItsOwnWhichHasTheOrigin() {
        List<String> lines = new CopyOnWriteArrayList<>();
        try (RedisNodes redis = RedisNodes.start(1);
                JvmProcess member = JvmProcess.of(Member.class)
                        .jvmOptions("-Dcamel.threads.virtual.enabled=true")
                        .arguments(redis.addresses())
                        .onLine(lines::add)
                        .start()) {
            await().atMost(PATIENCE)
                    .until(() -> !member.isAlive() || lines.stream().anyMatch(line -> line.startsWith(RESULT)));

            assertThat(lines).contains(RESULT + "[" + Users.ORIGIN + "] on [VirtualThread], reused: 0");
        }
    }

    public static final class Member {

        private Member() {}

        public static void main(String[] arguments) throws Exception {
            Users users = new Users();
            List<Thread> threads = new CopyOnWriteArrayList<>();
            RedlockComponent component = LockContext.componentOfAJvm(arguments[0], LockContext.TTL);
            CamelContext camel = component.getCamelContext();
            RouteBuilder.addRoutes(
                    camel,
                    r -> r.from("direct:order")
                            .toD("redlock:order-${body}?timeout=60s")
                            .process(users::answer)
                            .filter(r.body().isNotEqualTo(""))
                            .process(any -> threads.add(Thread.currentThread())));
            users.inProduction(camel::start);

            Set<String> seen = users.call(camel, "direct:order");

            List<String> kinds = threads.stream()
                    .map(thread -> thread.getClass().getSimpleName())
                    .distinct()
                    .toList();
            int reused = threads.size() - Set.copyOf(threads).size();
            System.out.println(RESULT + seen + " on " + kinds + ", reused: " + reused);
            Thread.currentThread().join();
        }
    }
}
