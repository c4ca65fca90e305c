// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.routes;

import com.zaxxer.hikari.HikariDataSource;
import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.processor.idempotent.jdbc.JdbcMessageIdRepository;
import org.redisson.Redisson;
import org.redisson.api.RPermitExpirableSemaphore;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.integration.redis.util.RedisLockRegistry;

/** The same work behind each of our features and behind its peer. A message's body is its key. */
public final class GuardedRoutes extends RouteBuilder implements AutoCloseable {

    public static final String BARE = "bare";
    public static final String LOCK_STEP = "lock-step";
    public static final String ASYNCHRONOUS_LOCK = "lock-step-asynchronous";
    public static final String LOCK_POLICY = "lock-policy";
    public static final String REDISSON_LOCK = "redisson-lock";
    public static final String JAVA_LOCK = "java-lock";
    public static final String SPRING_LOCK = "spring-lock";
    public static final String SPRING_PUB_SUB_LOCK = "spring-lock-pub-sub";
    public static final String PERMIT = "permit";
    public static final String ASYNCHRONOUS_PERMIT = "permit-asynchronous";
    public static final String REDISSON_PERMIT = "redisson-permit";
    public static final String KEY = "key";
    public static final String JDBC_KEY = "jdbc-key";

    /** The most threads that find a permit and a database connection without waiting. */
    public static final int THREADS = 16;

    private static final int PERMITS = 2 * THREADS;

    private final HikariDataSource pool = new HikariDataSource();
    private final RedissonClient redisson;
    private final RPermitExpirableSemaphore semaphore;
    private final LettuceConnectionFactory lettuce;
    private final RedisLockRegistry polling;
    private final RedisLockRegistry notified;
    private final Runnable work;

    /** The route {@link #JDBC_KEY} exists only with the port of a {@link Postgres}. */
    public GuardedRoutes(String redis, Optional<Integer> postgres, Runnable work) {
        Config config = new Config();
        config.useSingleServer().setAddress("redis://" + redis);
        this.redisson = Redisson.create(config);
        this.semaphore = redisson.getPermitExpirableSemaphore("supplier");
        this.lettuce =
                new LettuceConnectionFactory(LettuceConnectionFactory.createRedisConfiguration("redis://" + redis));
        lettuce.start();
        this.polling = new RedisLockRegistry(lettuce, SPRING_LOCK);
        this.notified = new RedisLockRegistry(lettuce, SPRING_PUB_SUB_LOCK);
        notified.setRedisLockType(RedisLockRegistry.RedisLockType.PUB_SUB_LOCK);
        this.work = work;
        semaphore.trySetPermits(PERMITS);
        pool.setMaximumPoolSize(THREADS);
        postgres.map(Postgres::url).ifPresent(pool::setJdbcUrl);
    }

    @Override
    public void configure() {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource("invoice-${body}");
        from("direct:" + BARE).process(exchange -> work.run());
        from("direct:" + LOCK_STEP).toD("redlock:invoice-${body}").process(exchange -> work.run());
        from("direct:" + ASYNCHRONOUS_LOCK)
                .toD("redlock:invoice-${body}?synchronous=false")
                .process(exchange -> work.run());
        from("direct:" + LOCK_POLICY).policy(policy).process(exchange -> work.run());
        from("direct:" + REDISSON_LOCK).process(exchange -> under(redisson.getLock(name(exchange))));
        from("direct:" + SPRING_LOCK).process(exchange -> under(polling.obtain(name(exchange))));
        from("direct:" + SPRING_PUB_SUB_LOCK).process(exchange -> under(notified.obtain(name(exchange))));
        RedlockClusterService service = Objects.requireNonNull(getContext().hasService(RedlockClusterService.class));
        from("direct:" + JAVA_LOCK).process(exchange -> underLease(service.redlock(), name(exchange)));
        from("direct:" + PERMIT).to("redlock:supplier?permits=" + PERMITS).process(exchange -> work.run());
        from("direct:" + ASYNCHRONOUS_PERMIT)
                .to("redlock:carrier?synchronous=false&permits=" + PERMITS)
                .process(exchange -> work.run());
        from("direct:" + REDISSON_PERMIT).process(exchange -> underPermit());
        from("direct:" + KEY)
                .idempotentConsumer(body(), new RedlockIdempotentRepository("invoices"))
                .process(exchange -> work.run());
        if (pool.getJdbcUrl() != null) {
            from("direct:" + JDBC_KEY)
                    .idempotentConsumer(body(), new JdbcMessageIdRepository(pool, "invoices"))
                    .process(exchange -> work.run());
        }
    }

    private static String name(Exchange exchange) {
        return "invoice-" + exchange.getMessage().getBody(String.class);
    }

    private void underLease(Redlock redlock, String name) throws InterruptedException {
        Lease lease = redlock.acquire(redlock.request(name).autoExtend(true)).orElseThrow();
        try (lease) {
            work.run();
        }
    }

    private void under(Lock lock) {
        lock.lock();
        try {
            work.run();
        } finally {
            lock.unlock();
        }
    }

    private void underPermit() throws InterruptedException {
        String id = semaphore.acquire(10, TimeUnit.SECONDS);
        try {
            work.run();
        } finally {
            semaphore.release(id);
        }
    }

    @Override
    public void close() {
        pool.close();
        polling.destroy();
        notified.destroy();
        lettuce.destroy();
        redisson.shutdown(0, 1, TimeUnit.SECONDS);
    }
}
