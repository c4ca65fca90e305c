// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis;

import java.time.Duration;
import java.util.List;
import javax.net.ssl.HostnameVerifier;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.RedisCredentialsProvider;

/** Sets {@link JedisOptions} one by one. Not safe for use by several threads. */
public final class JedisOptionsBuilder {

    private List<String> nodes = List.of();
    private List<String> previousNodes = List.of();
    private String username = "";
    private String password = "";
    private int database;
    private String clientName = "";
    private @Nullable SSLSocketFactory sslSocketFactory;
    private @Nullable HostnameVerifier hostnameVerifier;
    private WireProtocol protocol = WireProtocol.RESP2;
    private Duration connectTimeout = Duration.ofSeconds(2);
    private boolean proxy;
    private String keyPrefix = "redlock:";
    private String clusterId = "";
    private @Nullable Duration addressLag;
    private String sentinelUsername = "";
    private String sentinelPassword = "";
    private @Nullable RedisCredentialsProvider credentialsProvider;
    private boolean passwordOptional;

    JedisOptionsBuilder() {}

    /**
     * Sets the addresses of Redis; see {@link JedisOptions#nodes()}. One string may hold several, with commas between
     * them.
     */
    public JedisOptionsBuilder nodes(String... value) {
        return nodes(List.of(value));
    }

    /**
     * Sets the addresses of Redis; see {@link JedisOptions#nodes()}. One string may hold several, with commas between
     * them.
     */
    public JedisOptionsBuilder nodes(List<String> value) {
        nodes = List.copyOf(value);
        return this;
    }

    /**
     * Sets the former nodes during a rolling update; see {@link JedisOptions#previousNodes()}. One string may hold
     * several, with commas between them.
     */
    public JedisOptionsBuilder previousNodes(String... value) {
        return previousNodes(List.of(value));
    }

    /**
     * Sets the former nodes during a rolling update; see {@link JedisOptions#previousNodes()}. One string may hold
     * several, with commas between them.
     */
    public JedisOptionsBuilder previousNodes(List<String> value) {
        previousNodes = List.copyOf(value);
        return this;
    }

    /** Sets the ACL user; empty for the default user. */
    public JedisOptionsBuilder username(String value) {
        username = value;
        return this;
    }

    /** Sets the password, which is the same on all nodes; empty for none. */
    public JedisOptionsBuilder password(String value) {
        password = value;
        return this;
    }

    /** Sets the number of the Redis database. The default is 0. */
    public JedisOptionsBuilder database(int value) {
        database = value;
        return this;
    }

    /** Sets the name of the connections in {@code CLIENT LIST}; empty for none. */
    public JedisOptionsBuilder clientName(String value) {
        clientName = value;
        return this;
    }

    /** Sets the factory of the TLS sockets. The default is that of the JVM. */
    public JedisOptionsBuilder sslSocketFactory(@Nullable SSLSocketFactory value) {
        sslSocketFactory = value;
        return this;
    }

    /** Replaces the check that the certificate matches the host name; see {@link JedisOptions#hostnameVerifier()}. */
    public JedisOptionsBuilder hostnameVerifier(@Nullable HostnameVerifier value) {
        hostnameVerifier = value;
        return this;
    }

    /** Sets the version of the Redis protocol. The default is {@link WireProtocol#RESP2}. */
    public JedisOptionsBuilder protocol(WireProtocol value) {
        protocol = value;
        return this;
    }

    /** Sets the time limit for each step of connecting: TCP, TLS and authentication. The default is 2 s. */
    public JedisOptionsBuilder connectTimeout(Duration value) {
        connectTimeout = value;
        return this;
    }

    /**
     * Sets whether the addresses belong to proxies such as twemproxy; see {@link JedisOptions#proxy()} for the limits.
     */
    public JedisOptionsBuilder proxy(boolean value) {
        proxy = value;
        return this;
    }

    /** Sets the prefix of the keys of locks. The default is {@code redlock:}. */
    public JedisOptionsBuilder keyPrefix(String value) {
        keyPrefix = value;
        return this;
    }

    /** Sets a name on which all clients of these nodes must agree. The default is a hash of the nodes. */
    public JedisOptionsBuilder clusterId(String value) {
        clusterId = value;
        return this;
    }

    /**
     * Sets how long an address may still lead to the old server after a fail-over; see {@link
     * JedisOptions#addressLag()}.
     */
    public JedisOptionsBuilder addressLag(@Nullable Duration value) {
        addressLag = value;
        return this;
    }

    /** Sets the ACL user on the Sentinels; empty for the default user. */
    public JedisOptionsBuilder sentinelUsername(String value) {
        sentinelUsername = value;
        return this;
    }

    /**
     * Sets the password on the Sentinels. If it is empty, Sentinels that require one get the credentials of the nodes.
     */
    public JedisOptionsBuilder sentinelPassword(String value) {
        sentinelPassword = value;
        return this;
    }

    /** Sets a source of credentials that change; see {@link JedisOptions#credentialsProvider()}. */
    public JedisOptionsBuilder credentialsProvider(@Nullable RedisCredentialsProvider value) {
        credentialsProvider = value;
        return this;
    }

    /** Sets whether to go on without the credentials if a server refuses them but requires none. */
    public JedisOptionsBuilder passwordOptional(boolean value) {
        passwordOptional = value;
        return this;
    }

    /**
     * Checks and returns the options.
     *
     * @throws IllegalArgumentException names the option and the rule, and repeats no secret
     */
    public JedisOptions build() {
        return new JedisOptions(
                nodes,
                previousNodes,
                username,
                password,
                database,
                clientName,
                sslSocketFactory,
                hostnameVerifier,
                protocol,
                connectTimeout,
                proxy,
                keyPrefix,
                clusterId,
                addressLag,
                sentinelUsername,
                sentinelPassword,
                credentialsProvider,
                passwordOptional);
    }
}
