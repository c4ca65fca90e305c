// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.monitor;

import static io.camelredlock.component.Internals.viewsOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.internal.support.engine.FeatureCounters;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.recipes.Schedule;
import io.camelredlock.core.recipes.ScheduledJob;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.camel.util.json.JsonObject;
import org.apache.camel.util.json.Jsoner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The meters of a member, and their use in the dashboard and the alert rules. */
final class MetersIT {

    private static final Path MONITORING = Path.of("../../src-docs/monitoring");
    private static final Path DASHBOARD = MONITORING.resolve("grafana-dashboard.json");
    private static final Path ALERTS = MONITORING.resolve("prometheus-alerts.yaml");

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(3);

    private final List<String> removed = new CopyOnWriteArrayList<>();
    private final MeterRegistry registry = new SimpleMeterRegistry() {
        @Override
        public Meter remove(Meter meter) {
            removed.add(meter.getId().getName());
            return super.remove(meter);
        }
    };
    private TestMember a;

    @BeforeEach
    void startMember(RedisNodes nodes) throws Exception {
        a = TestMember.of(nodes, "a").withShortTtl();
        a.context.getRegistry().bind("meters", registry);
        a.service.setBalance(true);
        a.service.setClusterActions(true);
        a.start();
    }

    @AfterEach
    void stopMember() {
        a.close();
    }

    @Test
    void registersAllMetersAtZero(RedisNodes nodes) {
        assertThat(registry.get("redlock.losses")
                        .tag("reason", "expired")
                        .counter()
                        .count())
                .isZero();
        assertThat(registry.get("redlock.rounds")
                        .tags("verb", "mint", "result", "no_quorum")
                        .timer()
                        .count())
                .isZero();
        assertThat(registry.get("redlock.votes")
                        .tag("outcome", "lost")
                        .timers()) // other kinds of vote may have occurred
                .hasSize(nodes.all().size())
                .allSatisfy(timer -> assertThat(timer.count()).isZero());
        assertThat(registry.get("redlock.takeover.waits").timers())
                .hasSize(2)
                .allSatisfy(timer -> assertThat(timer.count()).isZero());
        assertThat(gauge("redlock.leases")).isZero();
        assertThat(gauge("redlock.nodes")).isEqualTo(3);
    }

    @Test
    void aLeadershipIsALeaseWithRoundsAndVotes() throws Exception {
        a.leading("orders");

        assertThat(gauge("redlock.leader")).isEqualTo(1);
        assertThat(gauge("redlock.leases")).isEqualTo(1);
        assertThat(gauge("redlock.quorum")).isEqualTo(1);
        assertThat(registry.get("redlock.rounds")
                        .tags("verb", "acquire", "result", "granted")
                        .timer()
                        .count())
                .isPositive();
        await().until(() -> registry.get("redlock.rounds")
                        .tags("verb", "extend", "result", "granted")
                        .timer()
                        .count()
                > 0);
        await().until(() -> transitions() == 1);
    }

    @Test
    void countsALossByReason(RedisNodes nodes) throws Exception {
        a.leading("orders");
        await().until(() -> transitions() == 1);
        nodes.forEach(RedisNode::kill);

        await().untilAsserted(() ->
                assertThat(List.of(gauge("redlock.leader"), transitions())).containsExactly(0.0, 2.0));
        assertThat(registry.get("redlock.losses")
                        .tag("reason", "expired")
                        .counter()
                        .count())
                .isEqualTo(1);
        assertThat(registry.get("redlock.rounds")
                        .tags("verb", "extend", "result", "no_quorum")
                        .timer()
                        .count())
                .isPositive();
        await().until(() -> gauge("redlock.nodes.voting") == 0 && gauge("redlock.quorum") == 0);
    }

    @Test
    void timesWaitsAndHoldsOfLocksButNotOfLeaderships() throws Exception {
        a.leading("orders");
        Redlock engine = a.service.redlock();
        assertThat(gauge("redlock.lock.oldest.seconds")).isZero();
        Lease lease = engine.acquire(engine.request("order").autoExtend(true)).orElseThrow();

        assertThat(engine.acquire(engine.request("order").timeout(Duration.ofMillis(300))))
                .isEmpty();
        assertThat(engine.tryAcquire("order")).isEmpty();
        assertThat(gauge("redlock.lock.oldest.seconds")).isGreaterThan(0.2);
        lease.release();

        await().untilAsserted(() -> {
            assertThat(Stream.of("acquired", "timed_out", "busy"))
                    .allMatch(result -> waits(result).count() == 1);
            assertThat(registry.get("redlock.lock.held").timer().count()).isEqualTo(1);
        });
        assertThat(waits("timed_out").totalTime(TimeUnit.MILLISECONDS)).isGreaterThan(200);
        assertThat(registry.get("redlock.lock.held").timer().totalTime(TimeUnit.MILLISECONDS))
                .isGreaterThan(200);
        assertThat(gauge("redlock.lock.oldest.seconds")).isZero();
    }

    @Test
    void countsByNameUpToALimit() {
        FeatureCounters counters = viewsOf(a.service).member().engine().counters();
        counters.prepare("report", FeatureCounters.Event.TICK_RAN, FeatureCounters.Event.TICK_FAILED);

        counters.count(FeatureCounters.Event.TICK_FAILED, "report");
        IntStream.range(0, 1_005).forEach(name -> counters.count(FeatureCounters.Event.DUPLICATE, "files-" + name));

        assertThat(count("redlock.ticks", "name", "report", "result", "ran")).isZero();
        assertThat(count("redlock.ticks", "name", "report", "result", "failed")).isEqualTo(1);
        assertThat(registry.get("redlock.once.duplicates").functionCounters()).hasSize(1_001);
        assertThat(count("redlock.once.duplicates", "name", "(other)")).isEqualTo(5);
    }

    @Test
    void metersAreGoneWithTheService() {
        assertThat(registry.getMeters()).isNotEmpty();

        a.close();

        assertThat(registry.getMeters()).isEmpty();
    }

    @Test
    void theDashboardShowsEveryMeterAndNothingElse() throws Exception {
        useAllFeatures();
        String dashboard = Files.readString(DASHBOARD);

        assertThat(((JsonObject) Jsoner.deserialize(dashboard)).containsKey("panels"))
                .isTrue();
        assertThat(prometheusNames()).containsAll(namesIn(dashboard));
        assertThat(namesIn(dashboard).stream().map(MetersIT::withoutSuffix))
                .containsAll(
                        prometheusNames().stream().map(MetersIT::withoutSuffix).toList());
        assertThat(labels()).containsAll(labelsIn(dashboard));
    }

    @Test
    void alertsUseOnlyExistingMetersAndLabels() throws Exception {
        useAllFeatures();
        String alerts = Files.readString(ALERTS);

        assertThat(new Load(LoadSettings.builder().build()).loadFromString(alerts))
                .isNotNull();
        assertThat(namesIn(alerts)).hasSizeGreaterThan(5);
        assertThat(prometheusNames()).containsAll(namesIn(alerts));
        assertThat(labels()).containsAll(labelsIn(alerts));
    }

    /** What the engine has kept in the heap shows in what it removes at its end. */
    @Test
    void keepsTheGaugesOfAReloadedJobOnlyOnce() throws Exception {
        for (int load = 0; load < 3; load++) {
            a.route(TestRoutes.of(r -> r.from("quartz:report?cron=0+0+3+*+*+?")
                    .routeId("report")
                    .to("redlock:report?operation=oncePerTick")));
            await().ignoreExceptions().until(() -> gauge("redlock.tick.due.seconds") > 0);
            a.context.getRouteController().stopRoute("report");
            a.context.removeRoute("report");
            await().until(() -> Double.isNaN(gauge("redlock.tick.due.seconds")));
        }

        a.close();

        assertThat(removed).filteredOn("redlock.tick.due.seconds"::equals).hasSize(1);
    }

    /** Some meters appear only with the feature that they measure. */
    private void useAllFeatures() throws Exception {
        a.leading("orders");
        viewsOf(a.service).member().engine().counters().prepare("orders", FeatureCounters.Event.values());
        new RedlockAdmin(a.context, null, "a test")
                .register(a.service.redlock(), new ScheduledJob(a.service.redlock(), "report", Schedule.UNKNOWN));
    }

    private Timer waits(String result) {
        return registry.get("redlock.lock.wait").tag("result", result).timer();
    }

    private double count(String name, String... tags) {
        return registry.get(name).tags(tags).functionCounter().count();
    }

    private double gauge(String name) {
        return registry.get(name).gauge().value();
    }

    private double transitions() {
        return registry.get("redlock.transitions").functionCounter().count();
    }

    private Set<String> prometheusNames() {
        return registry.getMeters().stream()
                .map(Meter::getId)
                .flatMap(MetersIT::prometheusNames)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The Prometheus names, which depend on the type and the base unit. */
    private static Stream<String> prometheusNames(Meter.Id id) {
        String name = id.getName().replace('.', '_');
        return switch (id.getType()) {
            case TIMER ->
                Stream.of("_seconds_count", "_seconds_sum", "_seconds_max").map(name::concat);
            case COUNTER -> Stream.of(name + "_total");
            default -> Stream.of(name);
        };
    }

    private static String withoutSuffix(String name) {
        return name.replaceFirst("_seconds_.*", "");
    }

    private static Set<String> namesIn(String text) {
        return found("\\b(redlock_\\w+)", text);
    }

    /** Includes the labels that Prometheus adds to each sample, and those that it renames on Kubernetes. */
    private Set<String> labels() {
        Set<String> labels = registry.getMeters().stream()
                .flatMap(meter -> meter.getId().getTags().stream())
                .map(tag -> tag.getKey())
                .collect(Collectors.toCollection(TreeSet::new));
        labels.addAll(Set.of("instance", "job", "exported_namespace", "exported_service"));
        return labels;
    }

    private static Set<String> labelsIn(String text) {
        Set<String> labels = found("by \\(([\\w, ]+)\\)", text).stream()
                .flatMap(list -> Stream.of(list.split(", ")))
                .collect(Collectors.toCollection(TreeSet::new));
        labels.addAll(found("[{,] ?(\\w+)(?:=|!=|=~)\\\\?\"", text));
        labels.addAll(found("\\{\\{ ?(?:\\$labels\\.)?(\\w+) ?}}", text));
        return labels;
    }

    private static Set<String> found(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map((MatchResult match) -> match.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
