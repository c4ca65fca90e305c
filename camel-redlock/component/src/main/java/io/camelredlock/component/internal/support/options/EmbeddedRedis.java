// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.options;

import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisOptionsBuilder;
import io.camelredlock.jedis.WireProtocol;
import java.io.Closeable;
import java.io.IOException;
import java.util.Objects;
import org.apache.camel.CamelContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Redis that {@code nodes=embedded} starts for one engine, so that tests and development need no server of their
 * own. The test kit runs it, and is no dependency of this module.
 */
public final class EmbeddedRedis {

    /** Stands in for the address while the options are checked. No engine connects to it. */
    static final String NOT_STARTED = "embedded.invalid:6379";

    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedRedis.class);
    private static final String SERVER = "io.camelredlock.testkit.internal.application.ApplicationRedis";

    private final Class<?> serverType;
    private final JedisOptionsBuilder options;
    private @Nullable Closeable server;

    EmbeddedRedis(CamelContext context, JedisOptionsBuilder options) {
        Class<?> found = context.getClassResolver().resolveClass(SERVER, EmbeddedRedis.class.getClassLoader());
        if (found == null) {
            throw new IllegalArgumentException("nodes=embedded needs the test kit on the class path: add the dependency"
                    + " io.camelredlock:redlock-testkit in the version of camel-redlock, with scope test for tests or"
                    + " runtime for development");
        }
        this.serverType = found;
        this.options = options;
    }

    static boolean isAskedFor(@Nullable String nodes) {
        return nodes != null && nodes.matches("(?i)[\\s\"']*embedded[\\s\"']*");
    }

    /** Starts the server and returns the options that lead to it. */
    public JedisOptions start() {
        JedisOptions wanted = options.build();
        String further = "";
        try {
            server = (Closeable) serverType
                    .getConstructor(String.class, int.class, String.class, String.class)
                    .newInstance(wanted.keyPrefix(), wanted.database(), wanted.username(), wanted.password());
            if ((Boolean) serverType.getMethod("isWindowsPort").invoke(server)) {
                further = fitToRedis5(wanted);
            }
        } catch (ReflectiveOperationException failed) {
            Throwable cause = Objects.requireNonNullElse(failed.getCause(), failed);
            throw new IllegalStateException(
                    "nodes=embedded could not start its Redis: " + cause.getMessage()
                            + ". You can also set nodes to a running Redis",
                    cause);
        }
        String address = server.toString();
        LOG.warn(
                "nodes=embedded started a Redis for this application alone. It coordinates nothing beyond this process,"
                        + " so do not use it in production. While this instance runs, a second one on this machine can join with keyPrefix={} and nodes={}{}",
                wanted.keyPrefix(),
                address,
                further);
        return options.nodes(address).build();
    }

    /**
     * Adapts the options to Redis 5, which knows neither RESP3 nor user names. Returns the options that a second
     * instance must change too.
     */
    private String fitToRedis5(JedisOptions wanted) {
        String changed = "";
        if (wanted.protocol() != WireProtocol.RESP2) {
            options.protocol(WireProtocol.RESP2);
            changed += " and protocol=RESP2";
        }
        if (!wanted.username().isEmpty()) {
            options.passwordOptional(true);
            changed += " and passwordOptional=true";
        }
        return changed;
    }

    public void stop() {
        try {
            if (server != null) {
                server.close();
            }
        } catch (IOException failed) {
            LOG.warn("The embedded Redis at {} did not stop; it ends with this process", server, failed);
        }
    }
}
