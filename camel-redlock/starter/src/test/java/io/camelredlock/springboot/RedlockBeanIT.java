// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockComponent;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.testkit.RedisBackend;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.spring.boot.CamelAutoConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.test.context.ConfigDataApplicationContextInitializer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

@Tag("thorough")
final class RedlockBeanIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(
            RedisNodes.builder().backend(RedisBackend.EMBEDDED).nodes(1).password("p@ss,w:rd"));

    private final String url = "redis://:p@ss,w:rd@" + REDIS.nodes().addresses() + "/2";

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    CamelAutoConfiguration.class,
                    TaskSchedulingAutoConfiguration.class,
                    RedlockClusterServiceAutoConfiguration.class,
                    RedlockComponentAutoConfiguration.class,
                    RedlockBeanAutoConfiguration.class))
            .withPropertyValues("REDIS_URL=" + url);

    private final ApplicationContextRunner withService = application
            .withPropertyValues("spring.profiles.active=shop")
            .withInitializer(new ConfigDataApplicationContextInitializer());

    @ParameterizedTest
    @ValueSource(strings = {"camel.cluster.redlock", "camel.component.redlock"})
    void aBeanGetsTheEngineOfTheRoutesBeforeCamelStarts(String prefix) {
        application
                .withPropertyValues(prefix + ".nodes=${REDIS_URL}", prefix + ".key-prefix=redlock:")
                .withBean(Routes.class)
                .run(context -> {
                    Redlock injected = context.getBean(Routes.class).redlock;
                    CamelContext camel = context.getBean(CamelContext.class);

                    assertThat(camel.getComponent("redlock", RedlockComponent.class)
                                    .redlock())
                            .isSameAs(injected);
                    assertThat(injected.acquire(injected.request("order"))).isPresent();
                    assertThat(REDIS.nodes().get(0).info("db2")).contains("keys=");
                });
    }

    @Test
    void thereIsNoBeanWithoutNodes() {
        application.run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(Redlock.class));
    }

    @Test
    void theApplicationsOwnBeanWins() {
        Redlock own = JedisRedlock.connect(JedisOptions.builder().nodes(url).build(), RedlockOptions.defaults());

        withService
                .withBean("redlock", Redlock.class, () -> own)
                .run(context -> assertThat(context).getBean(Redlock.class).isSameAs(own));
    }

    @Test
    void thereIsNoBeanForOneOfTwoServices() {
        application
                .withBean("one", RedlockClusterService.class, this::service)
                .withBean("two", RedlockClusterService.class, this::service)
                .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(Redlock.class));
    }

    @Test
    void aScheduledMethodKeepsItsLockUntilItEndsDuringAShutdown() {
        withService.withBean(Job.class).run(context -> {
            Job job = context.getBean(Job.class);
            job.locked.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);

            context.close();

            assertThat(job.heldToTheEnd).isCompletedWithValue(true);
        });
    }

    private RedlockClusterService service() {
        RedlockClusterService service = new RedlockClusterService();
        service.setNodes(url);
        service.setKeyPrefix("redlock:");
        return service;
    }

    static final class Routes extends RouteBuilder {

        private final Redlock redlock;

        Routes(Redlock redlock) {
            this.redlock = redlock;
        }

        @Override
        public void configure() {
            from("timer:never?delay=3600000").to("redlock:order");
        }
    }

    @EnableScheduling
    static class Job {

        private final CompletableFuture<Lease> locked = new CompletableFuture<>();
        private final CompletableFuture<Boolean> closing = new CompletableFuture<>();
        private final CompletableFuture<Boolean> heldToTheEnd = new CompletableFuture<>();
        private final Redlock redlock;

        Job(Redlock redlock) {
            this.redlock = redlock;
        }

        @EventListener(ContextClosedEvent.class)
        void onClose() {
            closing.complete(true);
        }

        @Scheduled(fixedDelay = 3_600_000)
        void run() throws Exception {
            try (Lease lease = redlock.acquire(redlock.request("job")).orElseThrow()) {
                locked.complete(lease);
                closing.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
                await().during(Duration.ofSeconds(1)).until(lease::isValid);
                heldToTheEnd.complete(true);
            }
        }
    }
}
