// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.util.Throwables.getStackTrace;

import io.camelredlock.component.RedlockClusterService;
import java.util.Map;
import java.util.Objects;
import org.apache.camel.impl.DefaultCamelContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.type.AnnotationMetadata;
import redis.clients.jedis.RedisCredentialsProvider;

final class SpringDataRedisTest {

    private static final String ASKED_FOR = "camel.cluster.redlock.enabled=true";

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(
                    AutoConfigurations.of(SslAutoConfiguration.class, RedlockClusterServiceAutoConfiguration.class));

    @Test
    void aCacheOnRedisMakesNoClusterService() {
        application
                .withPropertyValues("spring.data.redis.host=cache")
                .run(context -> assertThat(context).doesNotHaveBean(RedlockClusterService.class));
    }

    @Test
    void emptyNodesDoNotFallBackOnTheCache() {
        application
                .withPropertyValues("spring.data.redis.host=cache", "camel.cluster.redlock.nodes=")
                .run(context -> assertThat(
                                context.getBean(RedlockClusterService.class).getNodes())
                        .isNull());
    }

    @Test
    void anEnabledServiceUsesTheServer() {
        application
                .withPropertyValues(
                        ASKED_FOR,
                        "spring.data.redis.host=r1",
                        "spring.data.redis.port=7000",
                        "spring.data.redis.username=app",
                        "spring.data.redis.password=secret",
                        "spring.data.redis.database=2",
                        "camel.cluster.redlock.username=locks")
                .run(context -> assertThat(context.getBean(RedlockClusterService.class))
                        .returns("r1:7000", RedlockClusterService::getNodes)
                        .returns("locks", RedlockClusterService::getUsername)
                        .returns("secret", RedlockClusterService::getPassword)
                        .returns(2, RedlockClusterService::getDatabase));
    }

    @Test
    void theServicesCredentialsProviderReplacesTheLogin() {
        with("host=r1 username=app password=secret")
                .withBean("tokens", RedisCredentialsProvider.class, () -> () -> null)
                .withPropertyValues("camel.cluster.redlock.credentials-provider=tokens")
                .run(context -> assertThat(context.getBean(RedlockClusterService.class))
                        .returns(null, RedlockClusterService::getUsername)
                        .returns(null, RedlockClusterService::getPassword));
    }

    @Test
    void theServicesPasswordCompletesTheLogin() {
        with("host=r1 username=app database=")
                .withPropertyValues("camel.cluster.redlock.password=secret")
                .run(context -> assertThat(context.getBean(RedlockClusterService.class))
                        .returns("app", RedlockClusterService::getUsername)
                        .returns("secret", RedlockClusterService::getPassword));
    }

    @Test
    void detailsForACacheMakeNoClusterService() {
        application
                .withInitializer(context -> SpringData.registerDetails((BeanDefinitionRegistry) context, Map.of()))
                .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(RedlockClusterService.class));
    }

    @Test
    void findsDetailsThatAConfigurationClassDefines() {
        application
                .withPropertyValues(ASKED_FOR)
                .withUserConfiguration(OwnDetails.class)
                .run(context -> assertThat(
                                context.getBean(RedlockClusterService.class).getNodes())
                        .isEqualTo("b:7001"));
    }

    @Test
    void readsServerLoginAndDatabaseFromAUrl() {
        application
                .withPropertyValues(ASKED_FOR, "spring.data.redis.url=rediss://app:se%3Acret@r1:7000/3")
                .run(context -> assertThat(context.getBean(RedlockClusterService.class))
                        .returns("rediss://r1:7000", RedlockClusterService::getNodes)
                        .returns("app", RedlockClusterService::getUsername)
                        .returns("se:cret", RedlockClusterService::getPassword)
                        .returns(3, RedlockClusterService::getDatabase));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "redis://app:se cret@r1:7000",
                "redis://app:secret@redis_1:7000",
                "redis://app:secret@r1:7000/first",
                "http://app:secret@r1:7000",
                "r1:7000",
                "//r1:7000"
            })
    void refusesAnInvalidUrlWithoutShowingItsPassword(String url) {
        application
                .withPropertyValues(ASKED_FOR, "spring.data.redis.url=" + url)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining("cannot read spring.data.redis.url")
                        .satisfies(failure -> assertThat(getStackTrace(failure)).doesNotContain("cret")));
    }

    @Test
    void anSslBundleBecomesTheTlsSettings() {
        application
                .withPropertyValues(
                        ASKED_FOR,
                        "spring.data.redis.host=r1",
                        "spring.data.redis.ssl.bundle=redis",
                        "spring.ssl.bundle.jks.redis.options.enabled-protocols=TLSv1.3")
                .run(context -> {
                    RedlockClusterService service = context.getBean(RedlockClusterService.class);
                    assertThat(service.getNodes()).isEqualTo("rediss://r1:6379");
                    assertThat(Objects.requireNonNull(service.getSslContextParameters())
                                    .createSSLContext(new DefaultCamelContext())
                                    .createSSLEngine()
                                    .getEnabledProtocols())
                            .containsExactly("TLSv1.3");
                });
    }

    @Test
    void prefersTheServicesOwnNodes() {
        application
                .withPropertyValues(ASKED_FOR, "spring.data.redis.host=cache", "camel.cluster.redlock.nodes=r1:6379")
                .run(context -> assertThat(context.getBean(RedlockClusterService.class))
                        .returns("r1:6379", RedlockClusterService::getNodes));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sentinel.master=m sentinel.nodes=s1:1,s2:2,s3:3 ssl.enabled=true | rediss-sentinel://s1:1,s2:2,s3:3#m
            cluster.nodes[0]=a:1 cluster.nodes[1]=b:2 url=rediss://other     | rediss-cluster://a:1,b:2
            host=::1                                                         | [::1]:6379
            host=r1 ssl.enabled=false ssl.bundle=unused                      | r1:6379
            """)
    void translatesEachTopology(String settings, String nodes) {
        with(settings)
                .run(context -> assertThat(
                                context.getBean(RedlockClusterService.class).getNodes())
                        .isEqualTo(nodes));
    }

    @ParameterizedTest
    @CsvSource({
        "sentinel.master=m, needs spring.data.redis.sentinel.nodes",
        "sentinel.nodes=s1:1, needs spring.data.redis.sentinel.master",
        "masterreplica.nodes=a:1, Set camel.cluster.redlock.nodes"
    })
    void refusesUnusableSettingsByName(String settings, String message) {
        with(settings)
                .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining(message));
    }

    private ApplicationContextRunner with(String settings) {
        return application
                .withPropertyValues(ASKED_FOR)
                .withPropertyValues(
                        settings.replaceAll("\\S+", "spring.data.redis.$0").split(" "));
    }

    /**
     * Registers the bean as late as a {@code @Bean} method would, which could name the type of only one Spring Boot.
     */
    @Configuration(proxyBeanMethods = false)
    @Import(OwnDetails.Registrar.class)
    static class OwnDetails {

        static final class Registrar implements ImportBeanDefinitionRegistrar {

            @Override
            public void registerBeanDefinitions(AnnotationMetadata metadata, BeanDefinitionRegistry registry) {
                SpringData.registerDetails(registry, Map.of("standalone", Map.of("host", "b", "port", 7001)));
            }
        }
    }
}
