// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.lock;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.camelredlock.core.Redlock;
import io.camelredlock.springboot.WithLock;
import io.camelredlock.testkit.RedisNodes;
import jakarta.persistence.Access;
import jakarta.persistence.AccessType;
import jakarta.persistence.AttributeConverter;
import jakarta.persistence.CascadeType;
import jakarta.persistence.Convert;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.PreUpdate;
import jakarta.persistence.Version;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ClassUtils;

/**
 * Redis, an engine, and a database behind Hibernate. Each application on top is cheap, and has given no warning yet.
 */
final class BoxOffice implements AutoCloseable {

    final RedisNodes nodes = RedisNodes.start(1);
    final Redlock redlock = Shop.connect(nodes.addresses());
    final HikariDataSource pool = new HikariDataSource();
    final JdbcTemplate database = new JdbcTemplate(pool);
    final EntityManagerFactory factory;
    final EntityManager entities;
    final JpaTransactionManager manager;

    private final AtomicLong ids = new AtomicLong();
    private final List<AnnotationConfigApplicationContext> applications = new ArrayList<>();

    @Entity(name = "Concert")
    static class Concert {
        @Id
        long id;

        int sold;
        int writes;
        String title = "";
        Hall hall = new Hall();

        @ElementCollection
        List<String> guests = new ArrayList<>();

        @PreUpdate
        void countWrite() {
            writes++;
        }

        void sell() {
            sold++;
        }
    }

    /** Counts how often anybody looks at it through Hibernate. */
    @Embeddable
    @Access(AccessType.PROPERTY)
    static class Hall {
        static final AtomicLong READS = new AtomicLong();

        int seats;

        int getSeats() {
            READS.incrementAndGet();
            return seats;
        }

        void setSeats(int seats) {
            this.seats = seats;
        }
    }

    @Entity(name = "Tour")
    static class Tour {
        @Id
        long id;

        @Version
        int version;

        int sold;
    }

    /** A refresh of it cascades to its acts. */
    @Entity(name = "Festival")
    static class Festival {
        @Id
        String name;

        int sold;
        Instant opening;
        BigDecimal price;

        @ManyToOne(fetch = FetchType.LAZY)
        Concert finale;

        @OneToMany(mappedBy = "festival", cascade = CascadeType.ALL)
        List<Act> acts = new ArrayList<>();

        void sell() {
            sold++;
        }
    }

    @Entity(name = "Act")
    static class Act {
        @Id
        long id;

        int fee;

        @ManyToOne
        Festival festival;
    }

    /** Hibernate takes it for changed all the time, because its motif has no {@code equals}. */
    @Entity(name = "Poster")
    static class Poster {
        @Id
        UUID id = UUID.randomUUID();

        @Convert(converter = MotifAsText.class)
        StringBuilder motif = new StringBuilder("stars");
    }

    @Entity(name = "Seat")
    @IdClass(Place.class)
    static class Seat {
        @Id
        long concert;

        @Id
        int number;

        String guest = "";
    }

    record Place(long concert, int number) {}

    static class MotifAsText implements AttributeConverter<StringBuilder, String> {
        @Override
        public String convertToDatabaseColumn(StringBuilder motif) {
            return motif.toString();
        }

        @Override
        public StringBuilder convertToEntityAttribute(String text) {
            return new StringBuilder(text);
        }
    }

    static class Sales {

        @WithLock("concert-#{#id}")
        @Transactional
        public void sell(long id, Runnable work) {
            work.run();
        }

        @WithLock("concert-#{#id}")
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void sellApart(long id, Runnable work) {
            work.run();
        }

        @WithLock("season")
        @Transactional
        public void change(Object subject, Runnable work) {
            work.run();
        }

        @WithLock("season")
        public void look(Object subject, Runnable work) {
            work.run();
        }

        @WithLock("concert-#{#id}")
        public void locked(long id, Runnable work) {
            work.run();
        }

        @WithLock(value = "concert-#{#id}", timeout = "100ms")
        @Transactional
        public void sellSoon(long id, Runnable work) {
            work.run();
        }

        @WithLock(value = "concert-#{#id}", permits = 2)
        @Transactional
        public void limited(long id, Runnable work) {
            work.run();
        }
    }

    @EnableTransactionManagement(proxyTargetClass = true)
    static class Transactions {}

    BoxOffice() {
        this(_ -> {});
    }

    BoxOffice(Consumer<HikariDataSource> settings) {
        pool.setJdbcUrl("jdbc:h2:mem:" + UUID.randomUUID() + ";LOCK_TIMEOUT=" + PATIENCE.toMillis());
        pool.setConnectionTimeout(PATIENCE.toMillis());
        settings.accept(pool);
        factory = factory(pool, Map.of("hibernate.hbm2ddl.auto", "create"));
        entities = SharedEntityManagerCreator.createSharedEntityManager(factory);
        manager = new JpaTransactionManager(factory);
        until(redlock::hasQuorum);
    }

    static EntityManagerFactory factory(DataSource source, Map<String, Object> properties) {
        LocalContainerEntityManagerFactoryBean bean = new LocalContainerEntityManagerFactoryBean();
        bean.setDataSource(source);
        bean.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        bean.setManagedTypes(PersistenceManagedTypes.of(
                Stream.of(Concert.class, Tour.class, Festival.class, Act.class, Poster.class, Seat.class)
                        .map(Class::getName)
                        .toArray(String[]::new)));
        bean.setJpaPropertyMap(properties);
        bean.afterPropertiesSet();
        return bean.getObject();
    }

    static void until(Callable<Boolean> event) {
        await().pollInSameThread().pollInterval(Duration.ofMillis(10)).until(event);
    }

    Sales newApplication() {
        return newApplication(manager);
    }

    Sales newApplication(PlatformTransactionManager transactions) {
        AnnotationConfigApplicationContext spring = new AnnotationConfigApplicationContext();
        applications.add(spring);
        spring.getBeanFactory().registerSingleton("engine", redlock);
        spring.getBeanFactory().registerSingleton("transactionManager", transactions);
        spring.register(Transactions.class, Sales.class);
        spring.register(ClassUtils.resolveClassName(
                "io.camelredlock.springboot.internal.lock.WithLockAutoConfiguration", null));
        spring.refresh();
        return spring.getBean(Sales.class);
    }

    long newId() {
        return ids.incrementAndGet();
    }

    long newConcert() {
        Concert concert = new Concert();
        concert.id = newId();
        inTransaction(() -> entities.persist(concert));
        return concert.id;
    }

    Concert find(long id) {
        return entities.find(Concert.class, id);
    }

    int sold(long id) {
        return database.queryForObject("select sold from concert where id = ?", Integer.class, id);
    }

    void inTransaction(Runnable work) {
        new TransactionTemplate(manager).executeWithoutResult(transaction -> work.run());
    }

    /** Keeps one session open around the work, as Spring Boot does around a web request. */
    void inRequest(Runnable work) {
        try (EntityManager session = factory.createEntityManager()) {
            TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(session));
            work.run();
        } finally {
            TransactionSynchronizationManager.unbindResource(factory);
        }
    }

    @Override
    public void close() {
        try (nodes;
                redlock;
                pool;
                factory) {
            applications.forEach(AnnotationConfigApplicationContext::close);
        }
    }
}
