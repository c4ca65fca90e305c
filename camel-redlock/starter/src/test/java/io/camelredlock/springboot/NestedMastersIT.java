// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.component.file.cluster.FileLockClusterService;
import org.apache.camel.component.master.MasterComponent;
import org.apache.camel.health.HealthCheckHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/**
 * Follows src-docs/guides/switching.md on Spring Boot. {@code ClusterServiceSwitchIT} has the faults, on Camel Main.
 */
@Tag("slow")
@Tag("lengthy")
final class NestedMastersIT {

    /** These take 4 s, in which a member that wrongly leads would tick too. */
    private static final int TICKS = 40;

    private final RedisNodes redis = RedisNodes.start(1);
    private final List<String> ticks = new CopyOnWriteArrayList<>();
    private final List<ConfigurableApplicationContext> members = new ArrayList<>();

    @TempDir
    private Path locks;

    @EnableAutoConfiguration
    static class Application {}

    static class OldService {

        @Bean
        @Lazy // Camel overlooks a service whose creation makes Spring create the Camel context
        FileLockClusterService oldService(@Value("${locks}") String locks) {
            FileLockClusterService service = new FileLockClusterService();
            service.setRoot(locks);
            service.setAcquireLockInterval(1, TimeUnit.SECONDS);
            return service;
        }
    }

    static class TwoMasters {

        @Bean("old-master")
        public MasterComponent oldMaster() {
            return masterOn(false);
        }

        @Bean("master")
        public MasterComponent master() {
            return masterOn(true);
        }

        private static MasterComponent masterOn(boolean redlock) {
            MasterComponent master = new MasterComponent();
            master.setServiceSelector(services -> services.stream()
                    .filter(service -> (service instanceof RedlockClusterService) == redlock)
                    .findFirst());
            return master;
        }
    }

    @AfterEach
    void stop() {
        members.forEach(ConfigurableApplicationContext::close);
        redis.close();
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void theThreeReleasesLeadOneAfterTheOther(CapturedOutput log) {
        ConfigurableApplicationContext old = start("old", "master:orders:", OldService.class);
        awaitTicks();
        ConfigurableApplicationContext nested = startNested();
        awaitReady(nested);
        awaitTicks();
        old.close();
        awaitTicks();
        awaitReady(nested);
        start("new", "master:orders:");
        awaitTicks();
        nested.close();
        awaitTicks();

        assertThat(leaders()).containsExactly("old", "nested", "new");
        assertThat(log).doesNotContain("Cannot read the field");
    }

    @Test
    void aNestedMemberCompetesOnlyWhileTheOldServiceElectsIt() throws IOException {
        startNested();
        awaitTicks();
        ConfigurableApplicationContext next = start("new", "master:orders:");

        Files.delete(locks.resolve("orders")); // the file lock's leader steps down, and is soon elected again
        await().until(() -> ticks.contains("new"));
        awaitTicks();
        next.close();
        awaitTicks();

        assertThat(leaders()).containsExactly("nested", "new", "nested");
    }

    private ConfigurableApplicationContext startNested() {
        return start("nested", "old-master:orders:master:orders:", OldService.class, TwoMasters.class);
    }

    private ConfigurableApplicationContext start(String release, String masters, Class<?>... configurations) {
        LambdaRouteBuilder route =
                routes -> routes.from(masters + "timer:tick?period=100").process(exchange -> ticks.add(release));
        ConfigurableApplicationContext member = new SpringApplicationBuilder(Application.class)
                .sources(configurations)
                .web(WebApplicationType.NONE)
                .initializers(context -> context.getBeanFactory().registerSingleton("route", route))
                .properties(
                        "locks=" + locks,
                        "camel.cluster.redlock.nodes=" + redis.addresses(),
                        "camel.cluster.redlock.enabled=" + !release.equals("old"))
                .run();
        members.add(member);
        return member;
    }

    /** A nested follower has joined no election on Redis. If that kept it unready, the rollout would never go on. */
    private static void awaitReady(ConfigurableApplicationContext member) {
        assertThat(HealthCheckHelper.invokeReadiness(member.getBean(CamelContext.class), "full"))
                .anyMatch(result -> result.getCheck().getId().contains("redlock"));
        RedlockReadinessIndicator indicator = member.getBean(RedlockReadinessIndicator.class);
        await().until(() -> indicator.health().getStatus().equals(Status.UP));
    }

    private void awaitTicks() {
        int count = ticks.size() + TICKS;
        await().until(() -> ticks.size() >= count);
    }

    private List<String> leaders() {
        return IntStream.range(0, ticks.size())
                .filter(i -> i == 0 || !ticks.get(i).equals(ticks.get(i - 1)))
                .mapToObj(ticks::get)
                .toList();
    }
}
