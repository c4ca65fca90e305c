// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.springboot.SpringDataRedis.Servers;
import io.camelredlock.springboot.SpringDataRedis.Ssl;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails;
import org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails.Cluster;
import org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails.MasterReplica;
import org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails.Node;
import org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails.Sentinel;
import org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails.Standalone;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.core.env.Environment;

/**
 * Connection details that replace {@code spring.data.redis}, as those of {@code @ServiceConnection} and Docker Compose
 * support do. Only this class needs {@code spring-boot-data-redis}, which an application may lack.
 */
final class RedisDetailsBean {

    private final DataRedisConnectionDetails details;

    RedisDetailsBean(BeanFactory beans) {
        details = beans.getBean(DataRedisConnectionDetails.class);
    }

    /** Follows Spring Boot's order of precedence. */
    void applyTo(RedlockClusterService service, Environment environment, Set<String> ownOptions) {
        Sentinel sentinel = details.getSentinel();
        Cluster cluster = details.getCluster();
        MasterReplica replicas = details.getMasterReplica();
        Standalone server =
                sentinel == null && cluster == null && replicas == null ? standalone() : Standalone.of("unused", 0);
        Optional<SslBundle> bundle = Optional.ofNullable(details.getSslBundle());
        // Spring Boot heeds the scheme of the URL even beside such a bean.
        boolean tls = bundle.isPresent()
                || environment.getProperty("spring.data.redis.url", "").startsWith("rediss:");
        new SpringDataRedis(
                        null,
                        server.getHost(),
                        server.getPort(),
                        details.getUsername(),
                        details.getPassword(),
                        sentinel == null ? server.getDatabase() : sentinel.getDatabase(),
                        new Ssl(tls, null),
                        sentinel == null ? null : servers(sentinel),
                        cluster == null ? null : servers(cluster.getNodes()),
                        replicas == null ? null : servers(replicas.getNodes()))
                .applyTo(service, bundle, ownOptions);
    }

    private Standalone standalone() {
        Standalone server = details.getStandalone();
        if (server == null) {
            throw new IllegalStateException(
                    "the DataRedisConnectionDetails bean names no server; set camel.cluster.redlock.nodes");
        }
        return server;
    }

    private static Servers servers(Sentinel sentinel) {
        return new Servers(
                addresses(sentinel.getNodes()), sentinel.getMaster(), sentinel.getUsername(), sentinel.getPassword());
    }

    private static Servers servers(List<Node> nodes) {
        return new Servers(addresses(nodes), "", null, null);
    }

    private static List<String> addresses(List<Node> nodes) {
        return nodes.stream().map(node -> node.host() + ":" + node.port()).toList();
    }
}
