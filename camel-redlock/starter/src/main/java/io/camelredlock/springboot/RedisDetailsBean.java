// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static java.util.Objects.requireNonNull;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.springboot.SpringDataRedis.Servers;
import io.camelredlock.springboot.SpringDataRedis.Ssl;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.core.env.Environment;
import org.springframework.util.ReflectionUtils;

/**
 * Connection details that replace {@code spring.data.redis}, as those of {@code @ServiceConnection} and Docker Compose
 * support do. It uses reflection because Spring Boot 3 and 4 have different interfaces for them.
 *
 * @param bean the details, or one of their parts
 * @param type the public type that declares its getters
 */
record RedisDetailsBean(Object bean, Class<?> type) {

    private static final Logger LOG = LoggerFactory.getLogger(RedisDetailsBean.class);

    /** The getters that every supported release has, each with those of its result. */
    private static final Map<String, List<String>> GETTERS = Map.of(
            "getUsername",
            List.of(),
            "getPassword",
            List.of(),
            "getStandalone",
            List.of("getHost", "getPort", "getDatabase"),
            "getSentinel",
            List.of("getMaster", "getNodes", "getDatabase", "getUsername", "getPassword"),
            "getCluster",
            List.of("getNodes"));

    /** Follows Spring Boot's order of precedence. */
    void applyTo(RedlockClusterService service, Environment environment, Set<String> ownOptions) {
        warnOfMissingGetters();
        Optional<RedisDetailsBean> sentinel = part("getSentinel");
        Optional<RedisDetailsBean> cluster = part("getCluster");
        Optional<RedisDetailsBean> replicas = part("getMasterReplica");
        RedisDetailsBean used = Stream.of(sentinel, cluster, replicas)
                .flatMap(Optional::stream)
                .findFirst()
                .or(() -> part("getStandalone"))
                .orElseThrow(() -> new IllegalStateException(
                        "the " + type.getSimpleName() + " bean names no server; set camel.cluster.redlock.nodes"));
        // Spring Boot 4 has the bundle in the details, Spring Boot 3 in their parts. Both still heed the scheme of the
        // URL.
        Optional<SslBundle> bundle =
                get("getSslBundle", SslBundle.class).or(() -> used.get("getSslBundle", SslBundle.class));
        boolean tls = bundle.isPresent()
                || environment.getProperty("spring.data.redis.url", "").startsWith("rediss:");
        new SpringDataRedis(
                        null,
                        used.get("getHost", String.class).orElse(""),
                        used.get("getPort", Integer.class).orElse(0),
                        text("getUsername"),
                        text("getPassword"),
                        used.get("getDatabase", Integer.class).orElse(0),
                        new Ssl(tls, null),
                        sentinel.map(RedisDetailsBean::servers).orElse(null),
                        cluster.map(RedisDetailsBean::servers).orElse(null),
                        replicas.map(RedisDetailsBean::servers).orElse(null))
                .applyTo(service, bundle, ownOptions);
    }

    /** A getter that is missing reads as unset, which could mean another database, or no TLS. */
    private void warnOfMissingGetters() {
        List<String> missing = new ArrayList<>();
        GETTERS.forEach((getter, nested) -> {
            if (method(getter) == null) {
                missing.add(getter);
            }
            nested.stream().filter(inner -> !has(getter, inner)).forEach(inner -> missing.add(getter + "." + inner));
        });
        if (method("getSslBundle") == null && !has("getStandalone", "getSslBundle")) {
            missing.add("getSslBundle");
        }
        if (!missing.isEmpty()) {
            LOG.warn(
                    "The cluster service may connect differently from Spring Data, because {} of this Spring Boot"
                            + " release lacks {}. Set camel.cluster.redlock.nodes",
                    this,
                    missing.stream().sorted().toList());
        }
    }

    private boolean has(String part, String getter) {
        Method outer = method(part);
        return outer != null && ReflectionUtils.findMethod(outer.getReturnType(), getter) != null;
    }

    private Servers servers() {
        List<?> nodes = get("getNodes", List.class).orElse(List.of());
        return new Servers(
                nodes.stream()
                        .map(node -> new RedisDetailsBean(node, node.getClass()))
                        .map(node -> node.text("host") + ":"
                                + node.get("port", Integer.class).orElseThrow())
                        .toList(),
                get("getMaster", String.class).orElse(""),
                text("getUsername"),
                text("getPassword"));
    }

    private Optional<RedisDetailsBean> part(String getter) {
        return get(getter, Object.class)
                .map(part -> new RedisDetailsBean(
                        part, requireNonNull(method(getter)).getReturnType()));
    }

    private @Nullable String text(String getter) {
        return get(getter, String.class).orElse(null);
    }

    /** Empty if the getter returns null, or if the type does not have it. */
    private <T> Optional<T> get(String getter, Class<T> result) {
        return Optional.ofNullable(method(getter))
                .map(method -> result.cast(ReflectionUtils.invokeMethod(method, bean)));
    }

    private @Nullable Method method(String getter) {
        return ReflectionUtils.findMethod(type, getter);
    }

    /** Omits the bean, which may print a password. */
    @Override
    public String toString() {
        return type.getSimpleName();
    }
}
