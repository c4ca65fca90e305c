// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.stop;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.testkit.RedisNodes;
import jakarta.annotation.PreDestroy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.task.SyncTaskExecutor;
import org.springframework.util.ClassUtils;

/**
 * An engine of the application's own outlasts Spring's executors. All other beans keep Spring's order, because they may
 * hand their last work to an executor through {@code @Async}, of which Spring knows no dependency.
 */
@Tag("thorough")
final class DestructionOrderIT {

    private final AnnotationConfigApplicationContext spring = new AnnotationConfigApplicationContext();
    private final List<String> destroyed = new ArrayList<>();

    record Plain() {}

    record Annotated(Runnable end) {

        @PreDestroy
        void flush() {
            end.run();
        }
    }

    record Closing(Runnable end) implements AutoCloseable {

        @Override
        public void close() {
            end.run();
        }
    }

    static final class Workers extends SyncTaskExecutor implements DisposableBean {

        private static final long serialVersionUID = 1L;

        private final transient Runnable end;

        Workers(Runnable end) {
            this.end = end;
        }

        @Override
        public void destroy() {
            end.run();
        }
    }

    @BeforeEach
    void registerTheStarter() {
        spring.register(
                ClassUtils.resolveClassName("io.camelredlock.springboot.GracefulStopAutoConfiguration", null),
                ClassUtils.resolveClassName(
                        "io.camelredlock.springboot.internal.lock.WithLockAutoConfiguration", null));
    }

    @Test
    void onlyTheEngineAndWhatItNeedsChangeTheirPlace() {
        try (RedisNodes nodes = RedisNodes.start(1)) {
            spring.registerBean("first", Closing.class, () -> new Closing(() -> destroyed.add("first")));
            spring.registerBean("mails", Workers.class, () -> new Workers(this::sendLastMail));
            spring.registerBean("template", Plain.class, Plain::new);
            spring.registerBean("buffer", Annotated.class, () -> new Annotated(() -> destroyed.add("buffer")));
            spring.registerBean("secrets", Closing.class, () -> new Closing(() -> destroyed.add("secrets")));
            spring.registerBean("orders", Workers.class, () -> new Workers(() -> destroyed.add("orders")));
            spring.registerBean("reader", Closing.class, () -> new Closing(() -> destroyed.add("reader")));
            registerEngine("engine", nodes, "secrets");
            spring.refresh();
            Board.soon().until(spring.getBean(Redlock.class)::hasQuorum);

            spring.close();
        }

        assertThat(destroyed).containsExactly("reader", "orders", "buffer", "mails", "secrets", "first");
    }

    @Test
    void eachOfTwoEnginesClosesBeforeWhatItNeeds() {
        try (RedisNodes nodes = RedisNodes.start(1)) {
            spring.registerBean("mails", Workers.class, () -> new Workers(() -> destroyed.add("mails")));
            for (String engine : List.of("older", "newer")) {
                spring.registerBean(engine + "Client", Closing.class, () -> new Closing(() -> noteLeases(engine)));
                registerEngine(engine, nodes, engine + "Client");
            }
            spring.refresh();
            spring.getBeansOfType(Redlock.class).forEach((name, engine) -> {
                Board.soon().until(engine::hasQuorum);
                assertThat(engine.tryAcquire(name)).isPresent();
            });

            spring.close();
        }

        assertThat(destroyed).containsExactly("mails", "newer holds 0", "older holds 0");
    }

    private void noteLeases(String engine) {
        destroyed.add(engine + " holds " + spring.getBean(engine, Redlock.class).leases());
    }

    private void registerEngine(String name, RedisNodes nodes, String needed) {
        spring.registerBean(
                name,
                Redlock.class,
                () -> JedisRedlock.connect(
                        JedisOptions.builder().nodes(nodes.addresses()).build(), RedlockOptions.defaults()),
                engine -> engine.setDependsOn(needed));
    }

    /** The last work still gets its lock, and still finds a bean that has nothing to destroy. */
    private void sendLastMail() {
        spring.getBean("template");
        try (Lease lease = spring.getBean(Redlock.class).tryAcquire("mail").orElseThrow()) {
            destroyed.add("mails");
        }
    }
}
