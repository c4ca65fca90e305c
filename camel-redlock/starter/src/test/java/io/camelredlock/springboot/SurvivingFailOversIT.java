// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockLeadershipPolicy;
import io.camelredlock.core.TakeoverCause;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.main.Main;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.support.PropertiesLoaderUtils;

/**
 * Two applications with {@code preset=failover} run {@code master:} routes while their Redis fails over again and
 * again. A timer counts from 1 each time that it starts, so consecutive numbers from one member show that its route
 * never stopped. The cases mostly wait, so they run side by side.
 */
@Tag("slow")
@Tag("scenario")
final class SurvivingFailOversIT {

    private static final String PREFIX = "camel.cluster.redlock.";
    private static final int FAIL_OVERS = 20;
    private static final List<String> NAMESPACES = List.of("orders", "reports");

    private enum Launcher {
        CAMEL_MAIN,
        SPRING_BOOT
    }

    private record Tick(String member, long token, long number) {}

    @TestFactory
    List<DynamicTest> cases() {
        ExecutorService threads = Executors.newCachedThreadPool();
        List<DynamicTest> tests = new ArrayList<>();
        for (Launcher launcher : Launcher.values()) {
            for (boolean hasSentinels : List.of(true, false)) {
                for (boolean balances : List.of(true, false)) {
                    String name =
                            launcher + (hasSentinels ? ", Sentinel" : ", address") + (balances ? ", balance" : "");
                    tests.add(start(
                            threads,
                            name,
                            () -> missesNoTick(new Deployment(launcher, hasSentinels, balances), FAIL_OVERS)));
                }
            }
        }
        for (String file : List.of("sentinel", "address")) {
            tests.add(start(
                    threads,
                    "the guide's settings: " + file,
                    () -> missesNoTick(
                            new Deployment(Launcher.SPRING_BOOT, file.equals("sentinel"), false).with(file), 2)));
        }
        tests.add(start(
                threads,
                "balance waits",
                () -> movesNothingDuringTheWait(new Deployment(Launcher.CAMEL_MAIN, false, true))));
        threads.shutdown();
        return tests;
    }

    private static DynamicTest start(ExecutorService threads, String name, Callable<Integer> steps) {
        Future<Integer> ticks = threads.submit(steps);
        return DynamicTest.dynamicTest(
                name,
                () -> assertThat(ticks.get(PATIENCE.multipliedBy(10).toSeconds(), TimeUnit.SECONDS))
                        .isPositive());
    }

    private static ConditionFactory patiently() {
        return Awaitility.await()
                .atMost(PATIENCE.multipliedBy(3))
                .pollInSameThread()
                .dontCatchUncaughtExceptions();
    }

    private static int missesNoTick(Deployment deployment, int failOvers) throws Exception {
        try (deployment) {
            deployment.join("a");
            deployment.awaitTicksFrom(1);
            deployment.join("b");
            deployment.awaitTicksFrom(deployment.balances ? 2 : 1);
            Map<String, Integer> before = deployment.counts();

            for (int count = 0; count < failOvers; count++) {
                deployment.failOver();
                deployment.awaitRollCall();
            }

            deployment.awaitTicksFrom(deployment.balances ? 2 : 1);
            before.forEach(deployment::assertUnbrokenSince);
            return deployment.ticksOf("orders").size();
        }
    }

    private static int movesNothingDuringTheWait(Deployment deployment) throws Exception {
        try (deployment) {
            CamelContext first = deployment.join("a");
            RedlockClusterService service = first.hasService(RedlockClusterService.class);
            deployment.awaitTicksFrom(1);
            deployment.failOver();
            assertThat(Objects.requireNonNull(service).redlock().takeoverDelay())
                    .isPresent();

            deployment.join("b");

            patiently().until(() -> !NAMESPACES.stream().allMatch(service::isLeader));
            assertThat(service.redlock().takeoverDelay()).isEmpty();
            deployment.awaitTicksFrom(2);
            return deployment.ticksOf("orders").size();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    /** A master, its replica and the applications that use them. */
    private static final class Deployment implements AutoCloseable {

        private final Launcher launcher;
        private final boolean hasSentinels;
        private final boolean balances;
        private final RedisNodes nodes;
        private final FaultProxy address;
        private final List<CamelContext> members = new ArrayList<>();
        private final List<Runnable> stops = new ArrayList<>();
        private final Map<String, List<Tick>> ticks = new ConcurrentHashMap<>();
        private Properties settings = new Properties();
        private RedisNode master;

        Deployment(Launcher launcher, boolean hasSentinels, boolean balances) {
            this.launcher = launcher;
            this.hasSentinels = hasSentinels;
            this.balances = balances;
            RedisNodes.Builder servers = RedisNodes.builder().failureTimeout(Duration.ofSeconds(30));
            nodes = (hasSentinels ? servers.sentinel() : servers.nodes(2).arguments("--repl-diskless-sync", "no"))
                    .start();
            master = nodes.get(0);
            address = master.newProxy();
            settings.setProperty(PREFIX + "preset", "failover");
            if (!hasSentinels) {
                settings.setProperty(PREFIX + "address-lag", "10s");
                nodes.get(1).command("REPLICAOF", master.host(), Integer.toString(master.port()));
            }
        }

        /** Takes all settings but {@code nodes} from a file of the guide. */
        Deployment with(String file) throws IOException {
            settings = PropertiesLoaderUtils.loadAllProperties("failover/" + file + ".properties");
            assertThat(settings).isNotEmpty();
            return this;
        }

        CamelContext join(String member) {
            Properties properties = new Properties();
            properties.putAll(settings);
            properties.setProperty(PREFIX + "nodes", hasSentinels ? nodes.addresses() : address.address());
            properties.setProperty(PREFIX + "balance", Boolean.toString(balances));
            properties.setProperty(PREFIX + "member-id", member);
            properties.putIfAbsent(PREFIX + "key-prefix", "redlock:");
            synchronized (Deployment.class) { // Spring Boot sets up the logging of the whole JVM.
                members.add(
                        launcher == Launcher.CAMEL_MAIN
                                ? startMain(properties, routes(member))
                                : startBoot(properties, routes(member)));
                return members.getLast();
            }
        }

        private CamelContext startMain(Properties properties, RouteBuilder routes) {
            Main main = new Main();
            main.setDefaultPropertyPlaceholderLocation("false"); // The file on the class path belongs to other tests.
            main.setInitialProperties(properties);
            main.configure().addRoutesBuilder(routes);
            main.start();
            stops.add(main::stop);
            return main.getCamelContext();
        }

        private CamelContext startBoot(Properties properties, RouteBuilder routes) {
            ConfigurableApplicationContext application = new SpringApplicationBuilder(Application.class)
                    .web(WebApplicationType.NONE)
                    .properties(properties)
                    .initializers(context -> context.getBeanFactory().registerSingleton("routes", routes))
                    .run();
            stops.add(application::close);
            return application.getBean(CamelContext.class);
        }

        private RouteBuilder routes(String member) {
            return new RouteBuilder() {
                @Override
                public void configure() {
                    for (String namespace : NAMESPACES) {
                        from("master:" + namespace + ":timer:" + namespace + "?period=200&includeMetadata=true")
                                .routePolicy(new RedlockLeadershipPolicy())
                                .process(exchange -> ticksOf(namespace)
                                        .add(new Tick(
                                                member,
                                                Objects.requireNonNull(exchange.getProperty(
                                                        RedlockConstants.FENCING_TOKEN, Long.class)),
                                                Objects.requireNonNull(
                                                        exchange.getProperty(Exchange.TIMER_COUNTER, Long.class)))));
                    }
                }
            };
        }

        List<Tick> ticksOf(String namespace) {
            return ticks.computeIfAbsent(namespace, first -> new CopyOnWriteArrayList<>());
        }

        Map<String, Integer> counts() {
            return Map.of(
                    "orders",
                    ticksOf("orders").size(),
                    "reports",
                    ticksOf("reports").size());
        }

        /** Waits for a further tick in each namespace, and until the latest ticks come from so many members. */
        void awaitTicksFrom(int members) {
            Map<String, Integer> before = counts();
            patiently()
                    .until(() -> NAMESPACES.stream()
                                    .allMatch(
                                            namespace -> ticksOf(namespace).size() > before.getOrDefault(namespace, 0))
                            && ticks.values().stream()
                                            .map(all -> all.getLast().member())
                                            .distinct()
                                            .count()
                                    == members);
        }

        /** Returns once the leaders have extended their keys on the new master. */
        void failOver() {
            if (hasSentinels) {
                nodes.replication().heal();
                master = nodes.replication().failOver(0);
            } else {
                RedisNode replica = nodes.get(master.equals(nodes.get(0)) ? 1 : 0);
                patiently().until(() -> master.info("slave0").contains("state=online"));
                master.command("FAILOVER");
                patiently().until(() -> replica.info("role").equals("master"));
                address.moveTo(replica);
                master = replica;
            }
            List<Long> ends = NAMESPACES.stream().map(this::endOfKey).toList();
            patiently()
                    .until(() -> NAMESPACES.stream()
                            .allMatch(
                                    namespace -> endOfKey(namespace) > ends.get(NAMESPACES.indexOf(namespace)) + 500));
        }

        /** A further fail-over would void a running roll call, and so end the terms. */
        void awaitRollCall() {
            patiently()
                    .during(Duration.ofMillis(1_500))
                    .until(() -> members.stream()
                            .map(member -> Objects.requireNonNull(member.hasService(RedlockClusterService.class))
                                    .redlock())
                            .allMatch(engine -> engine.hasQuorum()
                                    && engine.takeoverDelay()
                                            .filter(wait -> wait.cause() == TakeoverCause.ROLL_CALL)
                                            .isEmpty()));
        }

        private long endOfKey(String namespace) {
            return System.nanoTime() / 1_000_000 + master.pttl("redlock-leader:" + namespace);
        }

        void assertUnbrokenSince(String namespace, int count) {
            List<Tick> all = List.copyOf(ticksOf(namespace));
            Tick last = all.get(count - 1);
            assertThat(all.subList(count, all.size()))
                    .as(namespace)
                    .isEqualTo(LongStream.rangeClosed(1, all.size() - count)
                            .mapToObj(step -> new Tick(last.member(), last.token(), last.number() + step))
                            .toList());
        }

        @Override
        public void close() {
            try (nodes;
                    address) {
                stops.forEach(Runnable::run);
            }
        }
    }
}
