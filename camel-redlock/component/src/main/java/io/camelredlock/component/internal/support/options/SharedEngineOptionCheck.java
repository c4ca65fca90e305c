// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.options;

import io.camelredlock.component.RedlockConfiguration;
import io.camelredlock.component.RedlockConfigurationConfigurer;
import io.camelredlock.core.Takeover;
import io.camelredlock.jedis.JedisOptions;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Rejects options of a component that differ from those of the cluster service whose engine it shares. They would have
 * no effect, and an ignored key prefix would lock the wrong keys.
 */
public final class SharedEngineOptionCheck {

    private static final RedlockConfigurationConfigurer OPTIONS = new RedlockConfigurationConfigurer();

    private SharedEngineOptionCheck() {}

    public static void check(RedlockConfiguration givenToComponent, RedlockConfiguration givenToService) {
        RedlockConfiguration service = normalized(PresetOptions.applyTo(givenToService), givenToService);
        service.setKeyPrefix(KeyPrefix.of(service)); // An embedded service has a default.
        service.setTakeover(Objects.requireNonNullElse(service.getTakeover(), Takeover.ROLL_CALL));
        RedlockConfiguration component = normalized(givenToComponent, service);
        List<String> conflicts = OptionConfigurer.namesOf(OPTIONS).stream()
                .filter(option -> isSet(option, component) && differs(option, component, service))
                .map(option -> describe(option, component, service))
                .toList();
        if (!conflicts.isEmpty()) {
            String message = "the redlock component uses the engine of a cluster service, but has "
                    + String.join(", ", conflicts) + ": set these options on the service only";
            throw PresetOptions.explain(new IllegalArgumentException(message), PresetOptions.describe(givenToService));
        }
    }

    /**
     * Whether the user has set the option on the component. A ttl that only comes from the component's preset does not
     * count, so the service's ttl wins, as it would on the service itself.
     */
    private static boolean isSet(String option, RedlockConfiguration component) {
        RedlockConfiguration defaults = new RedlockConfiguration();
        defaults.setPreset(option.equals("preset") ? null : component.getPreset());
        return differs(option, component, defaults);
    }

    private static boolean differs(String option, RedlockConfiguration one, RedlockConfiguration other) {
        return !Objects.equals(value(option, one), value(option, other));
    }

    private static @Nullable Object value(String option, RedlockConfiguration configuration) {
        return OPTIONS.getOptionValue(configuration, option, false);
    }

    /**
     * Copies the options with sorted lists of nodes in one spelling. Credentials and database move from the URLs to
     * their options, so a message may show the lists.
     */
    private static RedlockConfiguration normalized(RedlockConfiguration given, RedlockConfiguration service) {
        RedlockConfiguration copy = given.copy();
        copy.setNodes(normalized(given.getNodes(), copy, service));
        copy.setPreviousNodes(normalized(given.getPreviousNodes(), copy, service));
        return copy;
    }

    private static @Nullable String normalized(
            @Nullable String nodes, RedlockConfiguration owner, RedlockConfiguration service) {
        if (nodes == null || nodes.isBlank()) {
            return null;
        }
        if (EmbeddedRedis.isAskedFor(nodes)) {
            return "embedded";
        }
        // A URL may name a user whose password is an option of the service.
        String password = owner.getPassword() == null ? service.getPassword() : owner.getPassword();
        JedisOptions parsed = JedisOptions.builder()
                .nodes(nodes)
                .password(Objects.requireNonNullElse(password, ""))
                .database(owner.getDatabase())
                .build();
        owner.setDatabase(parsed.database());
        owner.setUsername(parsed.username().isEmpty() ? owner.getUsername() : parsed.username());
        owner.setPassword(parsed.password().isEmpty() ? owner.getPassword() : parsed.password());
        return new TreeSet<>(parsed.nodes()).toString();
    }

    private static String describe(String option, RedlockConfiguration component, RedlockConfiguration service) {
        boolean secret = option.matches("(?i).*(username|password|credentials|ssl).*");
        return secret
                ? "another " + option
                : option + " '" + value(option, component) + "' where the service has '" + value(option, service) + "'";
    }
}
