// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.twins;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static io.camelredlock.core.harness.Samples.LONG;
import static java.util.stream.Collectors.toCollection;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.fixture.CamelRelease;
import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.component.twins.shop.Caller;
import io.camelredlock.component.twins.shop.KnownDifferences;
import io.camelredlock.component.twins.shop.Member;
import io.camelredlock.component.twins.shop.Rows;
import io.camelredlock.component.twins.shop.Run;
import io.camelredlock.component.twins.shop.Shop;
import io.camelredlock.component.twins.shop.TwinCase;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.harness.Samples;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.twin.Twins;
import jakarta.jms.ConnectionFactory;
import jakarta.persistence.EntityManagerFactory;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.impl.engine.ExplicitCamelContextNameStrategy;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A feature changes nothing that the application can see, except what the manual lists. Each run has a new context with
 * default options, and that of the plain twin has nothing of ours. The seed picks the cases of the short form, and
 * gives each case one Redis or three, and Camel's MDC logging or none.
 */
@Tag("slow")
@Tag("matrix")
@Isolated("replaces the MDC")
final class TwinsIT {

    private static final String ONLY = System.getProperty("twins.only", "");
    private static final int SIDE_BY_SIDE = 8;

    /** The cases in which most is at stake, and those that show the rare rows of the manual. */
    private static final Set<String> ALWAYS = Set.of(
            "SERVICE-LOCK-LATE_ROLLBACK-STRAIGHT-waits",
            "JMS-POLICY-ROLLBACK-STRAIGHT-free",
            "SPRING-POLICY-ROLLBACK-CLEARED-free",
            "JMS-REPOSITORY-ROLLBACK-IN_SPLIT-free",
            "JTA-REPOSITORY-ROLLBACK-IN_SPLIT-free",
            "JMS-REPOSITORY-FAILED_COMMIT-STRAIGHT-free",
            "SPRING-REPOSITORY-REQUIRES_NEW-STRAIGHT-free",
            "NO_TRANSACTION-TICK-COMMIT-STRAIGHT-waits",
            "NO_TRANSACTION-LOCK-COMMIT-STRAIGHT-waits");

    @RegisterExtension
    static final JmsBroker BROKER = new JmsBroker();

    @RegisterExtension
    static final RealMdc MDC = new RealMdc();

    private final Twins<TwinCase> twins = KnownDifferences.twins();
    private final List<RedisNodes> redis = List.of(RedisNodes.start(1), RedisNodes.start(3));
    private final List<Redlock> rivals = redis.stream()
            .map(nodes -> JedisRedlock.connect(
                    JedisOptions.builder().nodes(nodes.addresses()).build(), RedlockOptions.defaults()))
            .toList();
    private final EntityManagerFactory hibernate = JpaCaller.startHibernate();
    private final ConnectionFactory broker = BROKER.component().getConnectionFactory();
    private final ExecutorService threads = Executors.newFixedThreadPool(SIDE_BY_SIDE);

    private final Map<String, Function<Run, Caller>> callers = new TreeMap<>(Map.ofEntries(
            Map.entry(TwinCase.NO_TRANSACTION, JdbcCaller::new),
            Map.entry("SERVICE", JdbcCaller::inService),
            Map.entry("SPRING", JdbcCaller::new),
            Map.entry("JTA", JtaCaller::new),
            Map.entry(TwinCase.JTA_UNBOUND, JtaCaller::new),
            Map.entry("JPA", run -> new JpaCaller(run, hibernate)),
            Map.entry(TwinCase.JMS, run -> new JmsCaller(run, broker)),
            Map.entry(TwinCase.JMS_LOCAL, run -> new JmsCaller(run, broker)),
            Map.entry(JmsCaller.REPORTING, run -> new JmsCaller(run, broker))));

    @AfterEach
    void stop() {
        threads.shutdownNow();
        rivals.forEach(Redlock::close);
        redis.forEach(RedisNodes::close);
        hibernate.close();
    }

    @TestFactory
    List<DynamicTest> twinsAreAlike() throws SQLException {
        Rows.createTable();
        rivals.forEach(LockContext::awaitAllNodes);
        List<DynamicTest> tests = new ArrayList<>();
        for (TwinCase played : cases()) {
            Future<TwinCase> compared = threads.submit(() -> {
                shopFor(played).compare(played);
                return played;
            });
            tests.add(dynamicTest(
                    played.toString(),
                    () -> compared.get(PATIENCE.multipliedBy(5).toSeconds(), TimeUnit.SECONDS)));
        }
        if (ONLY.isEmpty()) {
            tests.add(dynamicTest(
                    "the manual lists the differences",
                    () -> twins.checkTable(
                            Twins.PAGE,
                            feature -> !feature.contains("@OncePerTick") && !feature.startsWith("the starter"))));
        }
        return tests;
    }

    /** The short form has each caller with each feature, and each other pair of values too. */
    private List<TwinCase> cases() {
        List<TwinCase> cases = new ArrayList<>();
        callers.keySet().forEach(caller -> cases.addAll(TwinCase.allOf(caller)));
        cases.removeIf(played -> !CamelRelease.RUNS_JTA && played.caller().startsWith("JTA"));
        Collections.shuffle(cases, new Random(Samples.SEED));
        if (!ONLY.isEmpty() || LONG) {
            return cases.stream()
                    .filter(played -> ONLY.isEmpty() || played.toString().matches(ONLY))
                    .toList();
        }
        List<TwinCase> sample = new ArrayList<>(cases.stream()
                .filter(played -> ALWAYS.contains(played.toString()))
                .toList());
        Set<List<Object>> missing = cases.stream().flatMap(TwinsIT::pairsOf).collect(toCollection(HashSet::new));
        sample.stream().flatMap(TwinsIT::pairsOf).forEach(missing::remove);
        while (!missing.isEmpty()) {
            TwinCase best = Collections.max(
                    cases,
                    Comparator.comparingLong(
                            played -> pairsOf(played).filter(missing::contains).count()));
            pairsOf(best).forEach(missing::remove);
            sample.add(best);
        }
        return List.copyOf(sample);
    }

    private static Stream<List<Object>> pairsOf(TwinCase played) {
        List<Object> values =
                List.of(played.caller(), played.feature(), played.ending(), played.shape(), played.waits());
        return values.stream()
                .flatMap(one -> values.subList(0, values.indexOf(one)).stream().map(other -> List.of(one, other)));
    }

    private Shop shopFor(TwinCase played) {
        SplittableRandom random =
                new SplittableRandom(Samples.SEED + played.toString().hashCode());
        int topology = random.nextInt(redis.size());
        boolean logsMdc = random.nextBoolean();
        return new Shop(
                twins,
                rivals.get(topology),
                hasFeature -> new NewContext(
                        new DefaultCamelContext(false), hasFeature ? redis.get(topology) : null, logsMdc),
                Objects.requireNonNull(callers.get(played.caller())));
    }

    @SuppressWarnings("deprecation") // Applications still log their MDC in this way.
    private record NewContext(
            DefaultCamelContext context, @Nullable RedisNodes nodes, boolean logsMdc) implements Member {

        NewContext {
            context.disableJMX();
            context.setNameStrategy(new ExplicitCamelContextNameStrategy("shop"));
            context.setUseMDCLogging(logsMdc);
            context.build();
        }

        @Override
        public void start(RouteBuilder routes) throws Exception {
            if (nodes != null) {
                RedlockClusterService service = new RedlockClusterService();
                service.setNodes(nodes.addresses());
                service.setKeyPrefix("redlock:");
                context.addService(service);
            }
            context.addRoutes(routes);
            context.start();
        }

        @Override
        public void stop() {
            context.stop();
        }
    }
}
