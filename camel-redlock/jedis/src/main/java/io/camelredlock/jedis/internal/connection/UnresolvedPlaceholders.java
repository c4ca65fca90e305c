// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import io.camelredlock.core.spi.LogEscaping;
import io.camelredlock.jedis.JedisOptions;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Tells of a placeholder that nobody has replaced in an option. It changes no value, because running members may work
 * with that very text. Stateless.
 */
public final class UnresolvedPlaceholders {

    private static final Logger LOG = LoggerFactory.getLogger(UnresolvedPlaceholders.class);

    /** The forms of Spring and Quarkus, of Spring's expressions, of Camel, and of Kubernetes. */
    private static final Pattern ANY = Pattern.compile("[$#]\\{.+}|\\{\\{.+}}|\\$\\(\\w+\\)");

    static final String HINT = ". The password looks like a placeholder that nobody has replaced: set its variable, and"
            + " write ${NAME} on Spring Boot or Quarkus, and {{env:NAME}} on Camel Main";

    private UnresolvedPlaceholders() {}

    /** The server's refusal of a password that looks like a placeholder. */
    static final class RefusedPassword extends JedisDataException {

        private static final long serialVersionUID = 1L;

        private RefusedPassword(JedisDataException refusal) {
            super(refusal.getMessage());
        }
    }

    public static void warnOfClusterId(JedisOptions options) {
        if (ANY.matcher(options.clusterId()).find()) {
            LOG.warn(
                    "clusterId is [{}], so a placeholder has stayed in it as text. All stages with this mistake share that value, and"
                            + " members without it have another. Set the variable, and write it as your runtime expects: ${NAME} on"
                            + " Spring Boot. Stop all members before you change clusterId, or Redis refuses the new ones.",
                    LogEscaping.of(options.clusterId()));
        }
    }

    /** Continues the reason for a refused password, without its text. Empty if it looks like no placeholder. */
    public static String hintFor(String password) {
        return ANY.matcher(password).find() ? HINT : "";
    }

    /** Marks the refusal of credentials if their password looks like a placeholder. */
    static JedisDataException marked(JedisDataException refusal, Credentials sent) {
        return hintFor(sent.password()).isEmpty() ? refusal : new RefusedPassword(refusal);
    }
}
