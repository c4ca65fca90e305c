// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.options;

import io.camelredlock.component.RedlockConfiguration;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.RedlockOptionsBuilder;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisOptionsBuilder;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.apache.camel.SSLContextParametersAware;
import org.apache.camel.support.jsse.SSLContextParameters;
import org.apache.camel.util.ObjectHelper;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.DefaultRedisCredentials;

/**
 * The validated options of an engine. An option that the user did not set stays unset, so the engine chooses its
 * default.
 *
 * @param embedded present for {@code nodes=embedded}; {@code connection} then lacks the address
 * @param presetNote what the preset has set, for the log; empty without a preset
 * @param startupLimit the option {@code healthCheckStartupLimit}
 */
public record EngineOptions(
        JedisOptions connection,
        RedlockOptions rules,
        Optional<EmbeddedRedis> embedded,
        String presetNote,
        Duration startupLimit) {

    public static EngineOptions of(Supplier<RedlockConfiguration> current, SSLContextParametersAware owner) {
        JarVersionCheck.checkOnce(); // first, because an older core may lack one of the options
        RedlockConfiguration settings = current.get();
        JedisOptionsBuilder connection = connection(settings);
        String presetNote = PresetOptions.describe(settings);
        Duration startupLimit = Duration.ofMillis(settings.getHealthCheckStartupLimit());
        if (EmbeddedRedis.isAskedFor(settings.getNodes())) {
            // The embedded Redis ignores these options. They come from the profile for production, and would lead to
            // its servers or make the first lock wait.
            connection
                    .nodes(EmbeddedRedis.NOT_STARTED)
                    .previousNodes()
                    .credentialsProvider(null)
                    .hostnameVerifier(null)
                    .addressLag(Duration.ZERO);
            EmbeddedRedis redis = new EmbeddedRedis(Objects.requireNonNull(owner.getCamelContext()), connection);
            return new EngineOptions(connection.build(), rules(settings), Optional.of(redis), presetNote, startupLimit);
        }
        connection.sslSocketFactory(socketFactory(settings, owner));
        return new EngineOptions(
                withLivePassword(connection.build(), connection, current),
                rules(settings),
                Optional.empty(),
                presetNote,
                startupLimit);
    }

    /** Null if the user has given no TLS settings. With any, the connection refuses nodes without TLS. */
    private static @Nullable SSLSocketFactory socketFactory(
            RedlockConfiguration settings, SSLContextParametersAware owner) {
        SSLContextParameters own = settings.getSslContextParameters();
        SSLContextParameters tls = own != null ? own : owner.retrieveGlobalSslContextParameters();
        try {
            if (tls != null) {
                return tls.createSSLContext(Objects.requireNonNull(owner.getCamelContext()))
                        .getSocketFactory();
            }
            return owner.isUseGlobalSslContextParameters()
                    ? SSLContext.getDefault().getSocketFactory()
                    : null;
        } catch (GeneralSecurityException | IOException invalid) {
            throw new IllegalArgumentException("sslContextParameters cannot be used: " + invalid.getMessage(), invalid);
        }
    }

    private static JedisOptionsBuilder connection(RedlockConfiguration settings) {
        String nodes = settings.getNodes();
        if (nodes == null || nodes.isBlank()) {
            throw new IllegalArgumentException(
                    "nodes is not set: give the addresses of the Redis nodes, host:port or a URL, comma separated");
        }
        JedisOptionsBuilder options = JedisOptions.builder()
                .nodes(nodes)
                .database(settings.getDatabase())
                .credentialsProvider(settings.getCredentialsProvider())
                .passwordOptional(settings.isPasswordOptional())
                .protocol(settings.getProtocol())
                .keyPrefix(KeyPrefix.of(settings))
                .hostnameVerifier(settings.getHostnameVerifier())
                .connectTimeout(Duration.ofMillis(settings.getConnectTimeout()));
        ifSet(settings.getPreviousNodes(), list -> options.previousNodes(list));
        ifSet(settings.getUsername(), options::username);
        ifSet(settings.getPassword(), options::password);
        ifSet(settings.getSentinelUsername(), options::sentinelUsername);
        ifSet(settings.getSentinelPassword(), options::sentinelPassword);
        ifSet(settings.getAddressLag(), millis -> options.addressLag(Duration.ofMillis(millis)));
        ifSet(settings.getClientName(), options::clientName);
        ifSet(settings.getClusterId(), options::clusterId);
        return options;
    }

    /**
     * Passes the option password as a provider, so that the running engine sees later changes of user and password.
     * {@code checked} has the addresses without credentials, and what their URLs said.
     */
    private static JedisOptions withLivePassword(
            JedisOptions checked, JedisOptionsBuilder options, Supplier<RedlockConfiguration> current) {
        RedlockConfiguration settings = current.get();
        if (ObjectHelper.isEmpty(settings.getPassword())) {
            return checked;
        }
        String userOfUrl = ObjectHelper.isEmpty(settings.getUsername()) ? checked.username() : "";
        return options.nodes(checked.nodes())
                .previousNodes(checked.previousNodes())
                .database(checked.database())
                .username("")
                .password("")
                .credentialsProvider(() -> {
                    RedlockConfiguration now = current.get();
                    return new DefaultRedisCredentials(
                            userOfUrl.isEmpty() ? now.getUsername() : userOfUrl, now.getPassword());
                })
                .build();
    }

    private static RedlockOptions rules(RedlockConfiguration given) {
        RedlockConfiguration settings = PresetOptions.applyTo(given);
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
        try {
            return options.build();
        } catch (IllegalArgumentException refusal) {
            throw PresetOptions.explain(refusal, PresetOptions.describe(given));
        }
    }

    private static <T> void ifSet(@Nullable T value, Consumer<T> option) {
        if (value != null) {
            option.accept(value);
        }
    }
}
