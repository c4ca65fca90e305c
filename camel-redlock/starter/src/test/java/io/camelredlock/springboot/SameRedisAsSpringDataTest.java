// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.jedis.JedisOptions;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.RedisConfiguration.WithAuthentication;
import org.springframework.data.redis.connection.RedisNode;
import org.springframework.data.redis.connection.RedisPassword;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/**
 * Compares the cluster service with the connection factory that Spring Boot creates for Spring Data. Neither connects.
 */
@Tag("thorough")
final class SameRedisAsSpringDataTest {

    private final Logger logger = (Logger) LoggerFactory.getLogger(SpringDataRedis.class.getPackageName());
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    private record Target(String nodes, int database, String login, String sentinelLogin) {}

    @BeforeEach
    void captureLog() {
        logger.setLevel(Level.WARN);
        log.start();
        logger.addAppender(log);
    }

    @AfterEach
    void releaseLog() {
        logger.detachAppender(log);
        logger.setLevel(null);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "host=r1",
                "port=7000",
                "host=::1",
                "host=r1 port=7000 database=2 username=app password=secret",
                "host=r1 password=secret ssl.enabled=true",
                "host=r1 username=default password=",
                "host=r1 ssl.bundle=redis",
                "host=r1 ssl.bundle=redis ssl.enabled=false",
                "host=r1 ssl.bundle=",
                "host=r1 ssl.bundle= ssl.enabled=false",
                "host=r1 ssl.bundle= ssl.enabled=true",
                "url=redis://r1:7000 host=ignored port=1 database=0",
                "url=redis://[::1]:7000/",
                "url=redis://r1:7000/3?timeout=1s database=2",
                "url=redis://r1:7000 ssl.enabled=true",
                "url=rediss://app:se%3Ac+ret@r1:7000/3 username=ignored password=ignored",
                "url=redis://secret@r1:7000",
                "url=redis://:secret@r1:7000 password=ignored",
                "url=redis://app:@r1:7000",
                "sentinel.master=m sentinel.nodes=s1:1,s2:2 database=2 username=app password=secret",
                "sentinel.master=m sentinel.nodes=s1:1 sentinel.username=watcher sentinel.password=other",
                "sentinel.master=m sentinel.nodes=s1:1 sentinel.username=default sentinel.password=",
                "sentinel.master=m sentinel.nodes=::1:26379,[::2]:26379 ssl.enabled=true",
                "sentinel.master=m sentinel.nodes=s1:1 url=rediss://app:secret@ignored:1/3",
                "sentinel.master=m sentinel.nodes=s1:1 cluster.nodes=ignored:1 masterreplica.nodes=ignored:1 database=2",
                "cluster.nodes=c1:1,c2:2 database=2 username=app password=secret",
                "cluster.nodes[0]=::1:7000 url=rediss://app:secret@ignored:1 database=2"
            })
    void agreesOnProperties(String settings) {
        with(settings).run(context -> assertThat(ours(context)).isEqualTo(springData(context)));

        assertThat(warnings()).isEmpty();
    }

    static Stream<Map<String, ?>> details() {
        SslBundle tls = SslBundle.systemDefault();
        List<String> nodes = List.of("n1:1", "::1:2");
        Map<String, ?> sentinel = Map.of("master", "m", "nodes", nodes, "database", 4);
        Map<String, ?> login = Map.of("master", "m", "nodes", nodes, "database", 0, "username", "w", "password", "x");
        return Stream.of(
                Map.of("standalone", Map.of("host", "b", "port", 7001)),
                Map.of("standalone", Map.of("host", "::1", "port", 7001, "database", 3), "password", "secret"),
                Map.of("standalone", Map.of("host", "b", "port", 7001), "sslBundle", tls),
                Map.of("sentinel", sentinel, "cluster", Map.of("nodes", nodes), "sslBundle", tls),
                Map.of("sentinel", login, "username", "app", "password", "secret"),
                Map.of("cluster", Map.of("nodes", nodes), "standalone", Map.of("host", "b", "port", 1, "database", 3)),
                Map.of("cluster", Map.of("nodes", nodes), "sslBundle", tls, "password", "secret"));
    }

    @ParameterizedTest
    @MethodSource("details")
    @Tag("camel-contract")
    void agreesOnADetailsBeanWhateverThePropertiesSay(Map<String, ?> details) {
        for (String settings : List.of(
                "",
                "host=a database=9 username=other password=other ssl.enabled=true",
                "sentinel.master=a sentinel.nodes=a:1",
                "url=rediss://a:1 database=9")) {
            with(settings)
                    .withInitializer(
                            context -> SpringData.registerDetails((GenericApplicationContext) context, details))
                    .run(context -> assertThat(ours(context)).as(settings).isEqualTo(springData(context)));
        }

        assertThat(warnings()).isEmpty();
    }

    /**
     * A change of the database would split the election during a rolling upgrade, and one of the login could lock
     * members out.
     */
    @ParameterizedTest
    @CsvSource({
        "url=redis://r1:7000 database=2, database, 2, ''",
        "url=redis://r1:7000 password=secret, password, 0, :secret",
        "url=redis://:secret@r1:7000 username=app, username, 0, app:secret"
    })
    void keepsWhatRelease020ReadBesideAUrlAndWarns(String settings, String key, int database, String login) {
        with(settings)
                .run(context -> assertThat(ours(context))
                        .isEqualTo(new Target("r1:7000", database, login, ""))
                        .isNotEqualTo(springData(context)));

        assertThat(warnings())
                .contains("Spring Data ignores spring.data.redis." + key)
                .doesNotContain("secret");
    }

    @ParameterizedTest
    @CsvSource({
        "url=redis://r1:7000 password=secret, ttl=5s, true",
        "url=redis://r1:7000 username=app password=secret, ttl=5s, true",
        "url=redis://r1:7000 password=secret, password=own, false",
        "url=redis://r1:7000 password=secret, password-optional=false, false",
        "url=redis://:secret@r1:7000 password=secret, ttl=5s, true",
        "host=r1 password=secret, ttl=5s, true",
        "sentinel.nodes=s1:26379 sentinel.master=shop sentinel.password=secret, ttl=5s, true",
        "host=r1, password=own, false"
    })
    void onlyAPasswordOfSpringDataIsOptional(String settings, String option, boolean isOptional) {
        with(settings)
                .withPropertyValues("camel.cluster.redlock." + option)
                .run(context -> assertThat(context.getBean(RedlockClusterService.class)
                                .getConfiguration()
                                .isPasswordOptional())
                        .isEqualTo(isOptional));
    }

    @Test
    void anOptionOfTheServiceEndsTheWarning() {
        with("url=redis://r1:7000 database=2")
                .withPropertyValues("camel.cluster.redlock.database=2")
                .run(context -> assertThat(ours(context).database()).isEqualTo(2));

        assertThat(warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(classes = {RedisStandaloneConfiguration.class, LettuceConnectionFactory.class})
    void keepsThePropertiesBesideABeanOfSpringDataAndWarns(Class<?> type) {
        with("host=r1")
                .withBean("own", type.asSubclass(Object.class), new Object[0])
                .run(context -> {
                    assertThat(ours(context).nodes()).isEqualTo("r1:6379");
                    assertThat(springData(context).nodes()).isEqualTo("localhost:6379");
                });

        assertThat(warnings()).contains("Spring Data may use another server", "[own]");
    }

    private String warnings() {
        return log.list.stream().map(ILoggingEvent::getFormattedMessage).collect(Collectors.joining("\n"));
    }

    private static ApplicationContextRunner with(String settings) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        SslAutoConfiguration.class,
                        DataRedisAutoConfiguration.class,
                        RedlockClusterServiceAutoConfiguration.class))
                .withPropertyValues(
                        "camel.cluster.redlock.enabled=true",
                        "spring.ssl.bundle.jks.redis.options.enabled-protocols=TLSv1.3")
                .withPropertyValues(
                        settings.replaceAll("\\S+", "spring.data.redis.$0").split(" "));
    }

    /** Goes through the engine's options, which refuse what the engine cannot use. */
    private static Target ours(ApplicationContext context) {
        RedlockClusterService service = context.getBean(RedlockClusterService.class);
        JedisOptions options = JedisOptions.builder()
                .nodes(requireNonNull(service.getNodes()))
                .database(service.getDatabase())
                .username(requireNonNullElse(service.getUsername(), ""))
                .password(requireNonNullElse(service.getPassword(), ""))
                .sentinelUsername(requireNonNullElse(service.getConfiguration().getSentinelUsername(), ""))
                .sentinelPassword(requireNonNullElse(service.getConfiguration().getSentinelPassword(), ""))
                .build();
        return new Target(
                String.join(",", options.nodes()),
                options.database(),
                login(options.username(), RedisPassword.of(options.password())),
                login(options.sentinelUsername(), RedisPassword.of(options.sentinelPassword())));
    }

    private static Target springData(ApplicationContext context) {
        LettuceConnectionFactory factory = context.getBean(LettuceConnectionFactory.class);
        String scheme = factory.isUseSsl() ? "rediss" : "redis";
        RedisSentinelConfiguration sentinel = factory.getSentinelConfiguration();
        if (sentinel != null) {
            String master = requireNonNull(sentinel.getMaster()).getName();
            return new Target(
                    scheme + "-sentinel://" + addresses(sentinel.getSentinels()) + "#" + master,
                    sentinel.getDatabase(),
                    login(sentinel),
                    login(sentinel.getSentinelUsername(), sentinel.getSentinelPassword()));
        }
        RedisClusterConfiguration cluster = factory.getClusterConfiguration();
        if (cluster != null) {
            return new Target(scheme + "-cluster://" + addresses(cluster.getClusterNodes()), 0, login(cluster), "");
        }
        RedisStandaloneConfiguration server = factory.getStandaloneConfiguration();
        String address = addresses(List.of(new RedisNode(server.getHostName(), server.getPort())));
        return new Target((factory.isUseSsl() ? "rediss://" : "") + address, server.getDatabase(), login(server), "");
    }

    private static String addresses(Collection<RedisNode> nodes) {
        return nodes.stream()
                .map(node -> requireNonNull(node.getHost()).replaceFirst("^[^\\[]*:.*", "[$0]") + ":" + node.getPort())
                .collect(Collectors.joining(","));
    }

    private static String login(WithAuthentication settings) {
        return login(settings.getUsername(), settings.getPassword());
    }

    /** Without a password Spring Data does not log in. */
    private static String login(@Nullable String username, RedisPassword password) {
        return password.map(secret -> requireNonNullElse(username, "") + ":" + new String(secret))
                .orElse("");
    }
}
