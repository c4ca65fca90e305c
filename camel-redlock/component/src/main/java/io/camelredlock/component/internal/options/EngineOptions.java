// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.options;

import io.camelredlock.component.RedlockConfiguration;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.RedlockOptionsBuilder;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisOptionsBuilder;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocketFactory;
import org.apache.camel.CamelContext;
import org.apache.camel.SSLContextParametersAware;
import org.apache.camel.support.jsse.SSLContextParameters;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.DefaultRedisCredentials;

/**
 * The validated options of an engine. An option that the user did not set stays unset, so the engine chooses its
 * default.
 */
public record EngineOptions(JedisOptions connection, RedlockOptions rules) {

    public static EngineOptions of(Supplier<RedlockConfiguration> current, SSLContextParametersAware owner) {
        RedlockConfiguration settings = current.get();
        JedisOptionsBuilder connection = connection(settings);
        credentials(current, connection);
        SSLContextParameters own = settings.getSslContextParameters();
        ifSet(
                own != null ? own : owner.retrieveGlobalSslContextParameters(),
                tls -> connection.sslSocketFactory(socketFactory(tls, owner.getCamelContext())));
        return new EngineOptions(connection.build(), rules(settings));
    }

    private static SSLSocketFactory socketFactory(SSLContextParameters tls, CamelContext context) {
        try {
            return tls.createSSLContext(context).getSocketFactory();
        } catch (GeneralSecurityException | IOException invalid) {
            throw new IllegalArgumentException("sslContextParameters cannot be used: " + invalid.getMessage(), invalid);
        }
    }

    private static JedisOptionsBuilder connection(RedlockConfiguration settings) {
        String nodes = settings.getNodes();
        if (nodes == null || nodes.isBlank()) {
            throw new IllegalArgumentException(
                    "nodes is not set: give the addresses of the Redis nodes, host:port, comma separated");
        }
        JedisOptionsBuilder options = JedisOptions.builder()
                .nodes(nodes)
                .database(settings.getDatabase())
                .protocol(settings.getProtocol())
                .keyPrefix(settings.getKeyPrefix())
                .hostnameVerifier(settings.getHostnameVerifier())
                .connectTimeout(Duration.ofMillis(settings.getConnectTimeout()));
        ifSet(settings.getPreviousNodes(), list -> options.previousNodes(list));
        ifSet(settings.getSentinelUsername(), options::sentinelUsername);
        ifSet(settings.getSentinelPassword(), options::sentinelPassword);
        ifSet(settings.getAddressLag(), millis -> options.addressLag(Duration.ofMillis(millis)));
        ifSet(settings.getClientName(), options::clientName);
        ifSet(settings.getClusterId(), options::clusterId);
        return options;
    }

    /** Passes a password as a provider, so that the running engine sees later changes of user and password. */
    private static void credentials(Supplier<RedlockConfiguration> current, JedisOptionsBuilder options) {
        RedlockConfiguration settings = current.get();
        String password = Objects.requireNonNullElse(settings.getPassword(), "");
        if (settings.getCredentialsProvider() == null && !password.isEmpty()) {
            options.credentialsProvider(() -> {
                RedlockConfiguration now = current.get();
                return new DefaultRedisCredentials(now.getUsername(), now.getPassword());
            });
        } else {
            options.password(password).credentialsProvider(settings.getCredentialsProvider());
            ifSet(settings.getUsername(), options::username);
        }
    }

    private static RedlockOptions rules(RedlockConfiguration settings) {
        RedlockOptionsBuilder options = RedlockOptions.builder()
                .ttl(Duration.ofMillis(settings.getTtl()))
                .driftFactor(settings.getDriftFactor())
                .timeout(Duration.ofMillis(settings.getTimeout()))
                .retryCount(settings.getRetryCount())
                .retryDelay(Duration.ofMillis(settings.getRetryDelay()))
                .retryJitter(Duration.ofMillis(settings.getRetryJitter()));
        ifSet(settings.getMaxTtl(), millis -> options.maxTtl(Duration.ofMillis(millis)));
        ifSet(settings.getPreviousMaxTtl(), millis -> options.previousMaxTtl(Duration.ofMillis(millis)));
        ifSet(settings.getNodeTimeout(), millis -> options.nodeTimeout(Duration.ofMillis(millis)));
        ifSet(settings.getExtendPeriod(), millis -> options.extendPeriod(Duration.ofMillis(millis)));
        ifSet(settings.getStepDownMargin(), millis -> options.stepDownMargin(Duration.ofMillis(millis)));
        ifSet(settings.getTakeover(), options::takeover);
        ifSet(settings.getMemberId(), options::memberId);
        return options.build();
    }

    private static <T> void ifSet(@Nullable T value, Consumer<T> option) {
        if (value != null) {
            option.accept(value);
        }
    }
}
