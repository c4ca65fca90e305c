// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.testkit.RedisNodes;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.awaitility.core.ConditionFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.EnableScheduling;

/** Starts Spring Boot applications on one Redis, and collects what their methods note. */
final class JobMembers implements AutoCloseable {

    static final String SPRINGS_METER = "tasks.scheduled.execution";
    static final String SKIPPED = "redlock.firings.skipped";

    final RedisNodes nodes;
    final List<String> notes = new CopyOnWriteArrayList<>();
    final CountDownLatch mayEnd = new CountDownLatch(1);

    private final List<ConfigurableApplicationContext> started = new CopyOnWriteArrayList<>();

    @EnableAutoConfiguration
    @EnableScheduling
    static class Application {}

    /** The base of the tests' beans. */
    abstract static class Noting {

        @Autowired
        JobMembers members;

        @Autowired
        Environment environment;

        void note(Object text) {
            members.notes.add(text.toString());
        }

        String member() {
            return environment.getProperty("member", "");
        }
    }

    JobMembers(int count) {
        this(RedisNodes.start(count));
    }

    JobMembers(RedisNodes nodes) {
        this.nodes = nodes;
    }

    ConfigurableApplicationContext start(Class<?> bean, String... properties) {
        return start(List.of(bean), properties);
    }

    ConfigurableApplicationContext start(List<Class<?>> beans, String... properties) {
        ConfigurableApplicationContext member = new SpringApplicationBuilder(Application.class)
                .sources(beans.toArray(Class<?>[]::new))
                .web(WebApplicationType.NONE)
                .initializers(context -> context.getBeanFactory().registerSingleton("members", this))
                .properties(
                        "camel.cluster.redlock.nodes=" + nodes.addresses(),
                        "spring.main.banner-mode=off",
                        "logging.level.root=warn")
                .properties(properties)
                // Default properties alone would not override the prefix in application.properties.
                .initializers(TestPropertyValues.of(properties)::applyTo)
                .run();
        started.add(member);
        return member;
    }

    List<String> notes(String prefix) {
        return notes.stream().filter(note -> note.startsWith(prefix)).toList();
    }

    void awaitMore(String prefix, int count) {
        awaitNotes(prefix, notes(prefix).size() + count);
    }

    void awaitNotes(String prefix, int count) {
        soon().untilAsserted(() -> assertThat(notes(prefix)).as(prefix).hasSizeGreaterThanOrEqualTo(count));
    }

    static ConditionFactory soon() {
        return await().pollInterval(Duration.ofMillis(20));
    }

    static long count(MeterRegistry meters, String timer, String... tags) {
        return meters.find(timer).tags(tags).timers().stream()
                .mapToLong(Timer::count)
                .sum();
    }

    static void work(long millis) {
        await().dontCatchUncaughtExceptions()
                .pollInSameThread()
                .pollDelay(Duration.ofMillis(millis))
                .until(() -> true);
    }

    @Override
    public void close() {
        mayEnd.countDown();
        started.forEach(ConfigurableApplicationContext::close);
        nodes.close();
    }
}
