// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockClusterServiceConfigurer;
import io.camelredlock.component.RedlockComponentConfigurer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.camel.CamelContext;
import org.apache.camel.spring.boot.CamelAutoConfiguration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import redis.clients.jedis.DefaultRedisCredentials;
import redis.clients.jedis.RedisCredentialsProvider;

/** Both prefixes read all options in the same way. */
final class SpringOptionsTest {

    private static final String SERVICE = RedlockClusterProperties.PREFIX;
    private static final String COMPONENT = RedlockComponentProperties.PREFIX;

    private final RedisCredentialsProvider tokens = () -> new DefaultRedisCredentials("app", "token");

    /** Neither application opens an engine. */
    private ApplicationContextRunner application(String prefix) {
        return new ApplicationContextRunner()
                .withBean("tokens", RedisCredentialsProvider.class, () -> tokens)
                .withPropertyValues(prefix + ".nodes=localhost:1", prefix + ".key-prefix=shop:")
                .withConfiguration(
                        prefix.equals(SERVICE)
                                ? AutoConfigurations.of(RedlockClusterServiceAutoConfiguration.class)
                                : AutoConfigurations.of(
                                        RedlockComponentAutoConfiguration.class, CamelAutoConfiguration.class));
    }

    private static @Nullable Object read(BeanFactory beans, String prefix, String option) {
        return prefix.equals(SERVICE)
                ? new RedlockClusterServiceConfigurer()
                        .getOptionValue(beans.getBean(RedlockClusterService.class), option, false)
                : new RedlockComponentConfigurer()
                        .getOptionValue(
                                Objects.requireNonNull(
                                        beans.getBean(CamelContext.class).getComponent("redlock")),
                                option,
                                false);
    }

    @ParameterizedTest
    @ValueSource(strings = {SERVICE, COMPONENT})
    void everyOptionArrives(String prefix) {
        List<CatalogOption> all = prefix.equals(SERVICE) ? CatalogOption.ofService() : CatalogOption.ofComponent();
        List<CatalogOption> options = all.stream()
                .filter(option -> !option.takesBean())
                .filter(option -> !option.name().equals("partitions")) // a map: see SpringBootPartitionsIT
                .toList();
        assertThat(options).hasSizeGreaterThan(25);

        application(prefix)
                .withPropertyValues(options.stream()
                        .map(option -> option.key(prefix) + "=" + option.sample())
                        .toArray(String[]::new))
                .run(beans -> options.forEach(option -> assertThat(read(beans, prefix, option.name()))
                        .as(option.name())
                        .hasToString(option.sample())));
    }

    @ParameterizedTest
    @ValueSource(strings = {SERVICE, COMPONENT})
    void acceptsCommonValueFormats(String prefix) {
        List<List<String>> rows = List.of(
                List.of("ttl", "5 s", "5000"),
                List.of("timeout", "1h30m", "5400000"),
                List.of("addressLag", "PT20S", "20000"),
                List.of("nodeTimeout", "300ms", "300"),
                List.of("retryDelay", "50000us", "50"),
                List.of("maxTtl", "", "null"),
                List.of("database", "", "0"),
                List.of("protocol", "resp-3", "RESP3"),
                List.of("takeover", "strict", "STRICT"),
                List.of("useGlobalSslContextParameters", "on", "true"),
                List.of("credentialsProvider", "#tokens", tokens.toString()),
                List.of("nodes", "redis-sentinel://s1, s2, s3#name", "redis-sentinel://s1,s2,s3#name"),
                List.of("previousNodes", "redis-cluster://a:1,b:1", "redis-cluster://a:1,b:1"));

        application(prefix)
                .withPropertyValues(rows.stream()
                        .map(row -> prefix + "." + row.get(0) + "=" + row.get(1))
                        .toArray(String[]::new))
                .run(beans -> rows.forEach(row -> assertThat(String.valueOf(read(beans, prefix, row.get(0))))
                        .as(row.get(0))
                        .isEqualTo(row.get(2))));
    }

    @ParameterizedTest
    @CsvSource({
        "ttl, soon",
        "database, one",
        "takeover, safe",
        "useGlobalSslContextParameters, perhaps",
        "enabled, perhaps",
        "addressLag, 10",
        "ttl, 1M"
    })
    void namesAnUnreadableOption(String option, String value) {
        application(SERVICE)
                .withPropertyValues(SERVICE + "." + option + "=" + value)
                .run(beans -> assertThat(beans)
                        .getFailure()
                        .hasStackTraceContaining(option)
                        .hasStackTraceContaining(value));
    }

    @ParameterizedTest
    @CsvSource({"no, false", "OFF, false", "0, false", "'false ', false", "yes, true", "on, true", "1, true"})
    void readsEnabledAsSpringReadsABoolean(String text, boolean isEnabled) {
        application(SERVICE)
                .withInitializer(setting(SERVICE + ".enabled", text))
                .run(beans ->
                        assertThat(beans.containsBean("redlockClusterService")).isEqualTo(isEnabled));
        application(COMPONENT)
                .withInitializer(setting(COMPONENT + ".enabled", text))
                .run(beans ->
                        assertThat(read(beans, COMPONENT, "nodes") != null).isEqualTo(isEnabled));
    }

    /** Keeps the blanks, which {@code withPropertyValues} would trim. */
    private static ApplicationContextInitializer<ConfigurableApplicationContext> setting(String name, String text) {
        return context ->
                context.getEnvironment().getPropertySources().addFirst(new MapPropertySource(name, Map.of(name, text)));
    }

    @Test
    void aPasswordMayLookLikeABeanReference() {
        application(SERVICE)
                .withPropertyValues(SERVICE + ".password=#tokens")
                .run(beans -> assertThat(read(beans, SERVICE, "password")).isEqualTo("#tokens"));
    }

    @Test
    void readsEnvironmentVariables() {
        StandardEnvironment environment = new StandardEnvironment();
        environment
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource(
                        "systemEnvironment",
                        Map.of("CAMEL_CLUSTER_REDLOCK_ADDRESS_LAG", "5s", "CAMEL_CLUSTER_REDLOCK_MAXTTL", "9s")));

        assertThat(SpringOptions.read(environment, SERVICE, RedlockClusterService.class))
                .isEqualTo(Map.of("addressLag", "5s", "maxTtl", "9s"));
    }
}
