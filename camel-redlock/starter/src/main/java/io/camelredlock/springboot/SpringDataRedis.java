// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import io.camelredlock.component.RedlockClusterService;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.env.Environment;

/**
 * The application's settings under {@code spring.data.redis}. Spring Boot's own class for them has different names in releases 3 and 4.
 */
record SpringDataRedis(
        @Nullable String url,
        @DefaultValue("localhost") String host,
        @DefaultValue("6379") int port,
        @Nullable String username,
        @Nullable String password,
        @Nullable Integer database,
        @DefaultValue Ssl ssl,
        @Nullable Servers sentinel,
        @Nullable Servers cluster,
        @Nullable Servers masterreplica) {

    /** Only Sentinels have a master's name and credentials of their own. */
    record Servers(
            @DefaultValue List<String> nodes,
            @DefaultValue("") String master,
            @Nullable String username,
            @Nullable String password) {

        String addresses(String kind) {
            if (nodes.isEmpty()) {
                throw new IllegalStateException("camel.cluster.redlock needs spring.data.redis." + kind + ".nodes");
            }
            return kind + "://" + String.join(",", nodes);
        }

        /** Omits the password. */
        @Override
        public String toString() {
            return nodes.toString();
        }
    }

    record Ssl(@Nullable Boolean enabled, @Nullable String bundle) {

        boolean used() {
            return enabled == null ? bundle != null : enabled;
        }
    }

    /** The application must enable the service explicitly: one that uses Redis as a cache gets no cluster service. */
    static boolean isAskedFor(Environment environment) {
        return environment.getProperty("camel.cluster.redlock.enabled", Boolean.class, false)
                && Binder.get(environment)
                        .bind("spring.data.redis", SpringDataRedis.class)
                        .isBound();
    }

    static SpringDataRedis of(Environment environment) {
        SpringDataRedis redis = Binder.get(environment).bindOrCreate("spring.data.redis", SpringDataRedis.class);
        if (redis.masterreplica != null) {
            throw new IllegalStateException("camel.cluster.redlock cannot use spring.data.redis.masterreplica."
                    + " Set camel.cluster.redlock.nodes to the master, or use Sentinel");
        }
        if (redis.sentinel != null && redis.sentinel.master().isBlank()) {
            throw new IllegalStateException("camel.cluster.redlock needs spring.data.redis.sentinel.master");
        }
        return redis.url == null ? redis : redis.at(address(redis.url));
    }

    /** A refusal does not repeat the URL, which may hold a password. */
    private static URI address(String url) {
        try {
            URI address = new URI(url);
            if (url.matches("rediss?:.*")
                    && address.getHost() != null
                    && address.getPath().matches("/?\\d{0,9}")) {
                return address;
            }
        } catch (URISyntaxException unreadable) {
            // Its message has the URL.
        }
        throw new IllegalStateException("camel.cluster.redlock cannot read spring.data.redis.url."
                + " Write redis://user:password@host:port/database, or rediss:// for TLS, with special characters"
                + " percent-encoded and a host name without underscores");
    }

    private SpringDataRedis at(URI address) {
        String[] user = address.getUserInfo() == null
                ? new String[0]
                : address.getUserInfo().split(":", 2);
        String path = address.getPath() == null ? "" : address.getPath().replace("/", "");
        return new SpringDataRedis(
                null,
                address.getHost(),
                address.getPort() < 0 ? 6379 : address.getPort(),
                user.length < 2 || user[0].isEmpty() ? username : user[0],
                user.length == 0 ? password : user[user.length - 1],
                path.isEmpty() ? database : Integer.valueOf(path),
                new Ssl("rediss".equals(address.getScheme()) || ssl.used(), ssl.bundle()),
                sentinel,
                cluster,
                masterreplica);
    }

    void applyTo(RedlockClusterService service, ObjectProvider<SslBundles> bundles) {
        service.setNodes(nodes());
        Optional.ofNullable(username).ifPresent(service::setUsername);
        Optional.ofNullable(password).ifPresent(service::setPassword);
        if (sentinel != null) {
            Optional.ofNullable(sentinel.username()).ifPresent(service.getConfiguration()::setSentinelUsername);
            Optional.ofNullable(sentinel.password()).ifPresent(service.getConfiguration()::setSentinelPassword);
        }
        // Spring Data, too, ignores the database on a Redis Cluster.
        if (database != null && (sentinel != null || cluster == null)) {
            service.setDatabase(database);
        }
        if (ssl.used() && ssl.bundle() != null) {
            service.setSslContextParameters(
                    new SslBundleParameters(bundles.getObject().getBundle(ssl.bundle())));
        }
    }

    /** In Spring Boot's order of precedence. */
    private String nodes() {
        String scheme = ssl.used() ? "rediss-" : "redis-";
        if (sentinel != null) {
            return scheme + sentinel.addresses("sentinel") + "#" + sentinel.master();
        }
        if (cluster != null) {
            return scheme + cluster.addresses("cluster");
        }
        boolean bareIpv6 = host.contains(":") && !host.startsWith("[");
        return (ssl.used() ? "rediss://" : "") + (bareIpv6 ? "[" + host + "]" : host) + ":" + port;
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "spring.data.redis[host=" + host + ", port=" + port + "]";
    }
}
