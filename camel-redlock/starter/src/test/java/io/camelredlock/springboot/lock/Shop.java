// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.lock;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.core.AbortSignal;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.TakeoverDelay;
import io.camelredlock.core.Work;
import io.camelredlock.core.recipes.Once;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.springboot.WithLock;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.RouteBuilder;
import org.awaitility.core.ConditionFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** An application with a database, routes and annotated methods, and a second engine that competes with it. */
final class Shop implements AutoCloseable {

    final ConfigurableApplicationContext spring;
    final Orders orders;
    final Redlock redlock;
    final Redlock other;
    final JdbcTemplate database;
    final DataSourceTransactionManager manager;
    final ProducerTemplate routes;
    private final RedisNodes nodes;

    @EnableAutoConfiguration
    @EnableAsync
    @Import(Orders.class)
    static class Application extends RouteBuilder {

        @Bean
        DataSourceTransactionManager transactionManager() {
            return new DataSourceTransactionManager(
                    new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1"));
        }

        @Override
        public void configure() {
            errorHandler(noErrorHandler());
            from("direct:lock").toD("redlock:order-${header.id}?synchronous=true&timeout=300ms");
            from("direct:work")
                    .process(exchange ->
                            exchange.getMessage().getBody(Runnable.class).run());
            from("direct:step").to("direct:lock", "direct:work");
            RedlockPolicy policy = new RedlockPolicy();
            policy.setResource("order-${header.id}");
            from("direct:policy").policy(policy).to("direct:work");
            from("direct:tick")
                    .to("redlock:tick?lockName=order-${header.id}&operation=oncePerTick&period=36500d")
                    .to("direct:work");
            from("direct:early")
                    .toD("redlock:order-${header.id}?holdUntilCommit=false")
                    .to("direct:work")
                    .toD("redlock:order-${header.id}?operation=release");
            from("direct:permit").toD("redlock:order-${header.id}?permits=2").to("direct:work");
            from("direct:parts")
                    .to("direct:lock")
                    .multicast()
                    .parallelProcessing()
                    .to("direct:work", "direct:work");
            from("direct:queue").to("direct:lock", "seda:queue");
            from("direct:beside")
                    .to("seda:queue")
                    .process(exchange -> exchange.getMessage()
                            .getHeader("afterwards", Runnable.class)
                            .run());
            from("direct:beside-step").to("direct:lock", "direct:beside");
            from("direct:beside-policy").policy(policy).to("direct:beside");
            from("seda:queue").to("direct:work");
        }
    }

    static class Orders {

        @WithLock("order-#{#id}")
        void locked(Object id, Runnable work) {
            work.run();
        }

        @WithLock(value = "${shop.kind:order}-#{#id}", timeout = "${shop.wait:300ms}")
        void impatient(Object id, Runnable work) {
            work.run();
        }

        @WithLock("order-#{#id}")
        @Transactional
        void change(String id, Runnable work) {
            work.run();
        }

        @WithLock(
                value = {"order-#{#from}", "order-#{#p1}"},
                timeout = "300ms")
        void move(String from, String to, Runnable work) {
            work.run();
        }

        @WithLock(value = "order-#{#id}", permits = 2, timeout = "300ms")
        @Transactional
        void limited(String id, Runnable work) {
            work.run();
        }

        @WithLock(value = "order-#{#id}", ttl = "2s", maxHold = "1ms")
        void brief(String id, Runnable work) {
            work.run();
        }

        @Async
        @WithLock("order-#{#id}")
        <T> CompletableFuture<T> later(String id, Supplier<CompletableFuture<T>> work) {
            return work.get();
        }
    }

    /** Turns transactions on as an application does that lacks Spring Boot's module for them. */
    @ConditionalOnProperty(name = "shop.transactions", matchIfMissing = true)
    @EnableTransactionManagement
    static class Transactions {}

    Shop(RedisNodes nodes, List<Class<?>> beans, String... properties) {
        this.nodes = nodes;
        spring = new SpringApplicationBuilder(Application.class, Transactions.class)
                .sources(beans.toArray(Class<?>[]::new))
                .web(WebApplicationType.NONE)
                .properties(
                        "camel.cluster.redlock.nodes=" + nodes.addresses(),
                        "spring.main.banner-mode=off",
                        "logging.level.root=warn")
                .properties(properties)
                .run();
        orders = spring.getBean(Orders.class);
        redlock = spring.getBean(Redlock.class);
        routes = spring.getBean(ProducerTemplate.class);
        manager = spring.getBean(DataSourceTransactionManager.class);
        database = new JdbcTemplate(manager.getDataSource());
        database.execute("create table entries(id varchar)");
        other = connect(nodes.addresses());
        soon().until(() -> redlock.hasQuorum() && other.hasQuorum());
    }

    static Redlock connect(String nodes) {
        return JedisRedlock.connect(JedisOptions.builder().nodes(nodes).build(), RedlockOptions.defaults());
    }

    static ConditionFactory soon() {
        return await().pollInSameThread().pollInterval(Duration.ofMillis(10)).atMost(PATIENCE);
    }

    static CompletableFuture<Void> elsewhere(Runnable work) {
        return CompletableFuture.runAsync(work, task -> new Thread(task).start());
    }

    static <T> T unchecked(Callable<T> call) {
        try {
            return call.call();
        } catch (Exception failure) {
            throw failure instanceof RuntimeException same ? same : new IllegalStateException(failure);
        }
    }

    /** Runs the work under the lock of the order. The way is a kind of call or the name of a route. */
    void under(String way, String id, Runnable work) {
        Work<Boolean> asWork = (lease, signal) -> {
            work.run();
            return true;
        };
        switch (way) {
            case "annotation" -> orders.locked(id, work);
            case "use" -> unchecked(() -> redlock.use(request(id), asWork));
            case "once" ->
                unchecked(() -> new Once(redlock, "orders").run(id, asWork).orElseThrow());
            case "acquire" -> {
                try (Lease lease = unchecked(() -> redlock.acquire(request(id))).orElseThrow()) {
                    unchecked(() -> asWork.run(lease, AbortSignal.of(lease)));
                }
            }
            case "lock" -> {
                Lock lock = redlock.lock("order-" + id);
                lock.lock();
                try {
                    work.run();
                } finally {
                    lock.unlock();
                }
            }
            default -> routes.sendBodyAndHeader("direct:" + way, work, "id", id);
        }
    }

    LeaseRequest request(String id) {
        return redlock.request("order-" + id);
    }

    void inTransaction(Runnable work) {
        new TransactionTemplate(manager).executeWithoutResult(transaction -> work.run());
    }

    void write(String id) {
        database.update("insert into entries values (?)", id);
    }

    int rows(String id) {
        return database.queryForObject("select count(*) from entries where id = ?", Integer.class, id);
    }

    /** Returns what the only node stores for the lock, which differs from lease to lease. */
    Optional<String> key(String id) {
        return nodes.get(0).get("redlock:order-" + id);
    }

    void awaitFree(String id) {
        soon().until(() -> key(id).isEmpty());
    }

    /** Ends every lease of the application at once. */
    void loseLocks() {
        loseLocks(redlock);
    }

    /** After a restore the member is new to the roll call, so this waits until it gets locks again. */
    static void loseLocks(Redlock engine) {
        engine.beforeCheckpoint();
        engine.afterRestore();
        soon().until(() ->
                engine.takeoverDelay().filter(TakeoverDelay::everyLock).isEmpty());
    }

    @Override
    public void close() {
        spring.close();
        other.close();
    }
}
