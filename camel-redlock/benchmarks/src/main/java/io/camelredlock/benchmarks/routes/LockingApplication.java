// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.routes;

import com.zaxxer.hikari.HikariDataSource;
import io.camelredlock.benchmarks.clients.Callers;
import io.camelredlock.benchmarks.clients.Contestant;
import io.camelredlock.benchmarks.clients.Engine;
import io.camelredlock.benchmarks.clients.Race;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.Work;
import io.camelredlock.core.recipes.Once;
import io.camelredlock.springboot.WithLock;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Scanner;
import java.util.concurrent.locks.Lock;
import java.util.stream.Stream;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.RouteBuilder;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/**
 * A Spring Boot application with default options, whose callers take locks of their own through one {@link Interface}
 * at a time. It reads the address of Redis, and then one order a line: the name of an interface, or a race.
 */
@EnableAutoConfiguration
@EnableTransactionManagement
public class LockingApplication {

    public static final int MOST_CALLERS = 8;

    /** The ways in which users take a lock. */
    public enum Interface {
        USE,
        TRY_USE,
        LOCK,
        WITH_LOCK,
        WITH_LOCK_IN_TRANSACTION,
        ONCE,
        STEP,
        /** Each millisecond is a tick, so the callers must pause in between. */
        JOB
    }

    /** Empty methods under a lock. */
    public static class Orders {

        @WithLock("order-#{#p0}")
        public void change(int id) {}

        @WithLock("order-#{#p0}")
        @Transactional
        public void commit(int id) {}
    }

    /** Takes and releases a lock within one call. */
    private interface Call extends Contestant {

        void call(int caller) throws Exception;

        @Override
        default Runnable acquire(int caller) {
            try {
                call(caller);
                return () -> {};
            } catch (Exception failure) {
                throw new IllegalStateException(failure); // The race counts it in the column "failures".
            }
        }

        @Override
        default String name() {
            return "call";
        }

        @Override
        default void close() {}
    }

    public static void main(String[] arguments) throws Exception {
        ComparedCamel.exitOnFailure();
        Scanner orders = new Scanner(System.in, StandardCharsets.UTF_8);
        ApplicationContext spring = SpringApplication.run(
                LockingApplication.class,
                "--spring.main.banner-mode=off",
                "--logging.level.root=off",
                "--camel.cluster.redlock.nodes=" + orders.nextLine(),
                "--camel.cluster.redlock.key-prefix=" + arguments[0] + ":");
        Engine.awaitAllNodes(spring.getBean(Redlock.class));
        Call selected = through(Interface.USE, spring);
        while (orders.hasNextLine()) {
            String[] order = orders.nextLine().split(" ", -1);
            if (order[0].equals("race")) {
                System.out.println(Race.run(selected, Integer.parseInt(order[1]), millis(order[2]), millis(order[3])));
            } else {
                selected = through(Interface.valueOf(order[0]), spring);
                selected.call(0); // A race would only count a failure.
                System.out.println(0);
            }
        }
        Runtime.getRuntime().halt(0);
    }

    private static Duration millis(String word) {
        return Duration.ofMillis(Long.parseLong(word));
    }

    private static Call through(Interface way, ApplicationContext spring) throws NoSuchMethodException {
        Redlock redlock = spring.getBean(Redlock.class);
        Orders orders = spring.getBean(Orders.class);
        ProducerTemplate routes = spring.getBean(ProducerTemplate.class);
        Once once = new Once(redlock, "orders");
        Work<Boolean> work = (_, _) -> true;
        return switch (way) {
            case USE, TRY_USE -> {
                Method use = way == Interface.USE
                        ? Redlock.class.getMethod("use", LeaseRequest.class, Work.class)
                        : optionalUse();
                yield caller -> use.invoke(redlock, redlock.request("use-" + caller), work);
            }
            case LOCK -> caller -> under(redlock.lock("lock-" + caller), () -> {});
            case WITH_LOCK -> orders::change;
            case WITH_LOCK_IN_TRANSACTION -> orders::commit;
            case ONCE -> _ -> once.run(Callers.token(), work);
            case STEP -> caller -> routes.sendBody("direct:step", caller + "-" + Callers.token());
            case JOB -> caller -> routes.sendBody("direct:job" + caller, "");
        };
    }

    private static void under(Lock lock, Runnable work) {
        lock.lock();
        try {
            work.run();
        } finally {
            lock.unlock();
        }
    }

    /** A baseline may have another name for {@link Redlock#tryUse}, and another result for {@link Redlock#use}. */
    private static Method optionalUse() {
        return Stream.of(Redlock.class.getMethods())
                .filter(method -> method.getReturnType() == Optional.class
                        && method.getParameterCount() == 2
                        && method.getParameterTypes()[1] == Work.class)
                .findAny()
                .orElseThrow();
    }

    @Bean
    Orders orders() {
        return new Orders();
    }

    @Bean
    PlatformTransactionManager transactionManager() {
        HikariDataSource database = new HikariDataSource();
        database.setJdbcUrl("jdbc:h2:mem:orders");
        return new DataSourceTransactionManager(database);
    }

    @Bean
    RouteBuilder routes() {
        return new RouteBuilder() {
            @Override
            public void configure() {
                from("direct:step").toD("redlock:invoice-${body}").setBody(constant("done"));
                for (int caller = 0; caller < MOST_CALLERS; caller++) {
                    from("direct:job" + caller)
                            .to("redlock:job" + caller + "?operation=oncePerTick&period=1")
                            .setBody(constant("done"));
                }
            }
        };
    }
}
