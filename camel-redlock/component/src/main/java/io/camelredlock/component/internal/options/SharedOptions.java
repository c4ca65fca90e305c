// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.options;

import io.camelredlock.component.RedlockConfiguration;
import io.camelredlock.jedis.JedisOptions;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Rejects options of a component that differ from those of the cluster service whose engine it shares. They would have
 * no effect, and an ignored key prefix would lock the wrong keys.
 */
public final class SharedOptions {

    private static final Set<String> NODE_LISTS = Set.of("nodes", "previousNodes");
    private static final BeanOptions OPTIONS = BeanOptions.CONFIGURATION;
    private static final RedlockConfiguration DEFAULTS = new RedlockConfiguration();

    private SharedOptions() {}

    public static void check(RedlockConfiguration component, RedlockConfiguration service) {
        List<String> conflicts = OPTIONS.names().stream()
                .filter(option -> differs(option, component, DEFAULTS) && differs(option, component, service))
                .map(option -> describe(option, component, service))
                .toList();
        if (!conflicts.isEmpty()) {
            throw new IllegalArgumentException("the redlock component uses the engine of a cluster service, but has "
                    + String.join(", ", conflicts) + ": set these options on the service only");
        }
    }

    private static boolean differs(String option, RedlockConfiguration one, RedlockConfiguration other) {
        return !Objects.equals(normalized(option, one), normalized(option, other));
    }

    /** Lists of nodes are equal in any order and spelling. */
    private static @Nullable Object normalized(String option, RedlockConfiguration configuration) {
        Object value = OPTIONS.getOptionValue(configuration, option, false);
        if (value instanceof String nodes && NODE_LISTS.contains(option)) {
            return nodes.isBlank()
                    ? null
                    : new TreeSet<>(JedisOptions.builder().nodes(nodes).build().nodes());
        }
        return value;
    }

    private static String describe(String option, RedlockConfiguration component, RedlockConfiguration service) {
        boolean secret = option.matches("(?i).*(username|password|credentials|ssl).*");
        return secret
                ? "another " + option
                : option + " '" + normalized(option, component) + "' where the service has '"
                        + normalized(option, service) + "'";
    }
}
