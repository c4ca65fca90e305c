// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.options;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.camel.util.StringHelper;

/**
 * Words the error for a name that is no option, so that the user can correct a typo. It never sees the
 * value, which may be a misplaced password. Stateless.
 */
public final class UnknownOption {

    public static final String ACKNOWLEDGED = "camel.redlock.acknowledged.ROUTE";

    /** Other Redis clients use these names for the options. */
    private static final Map<String, String> SYNONYMS = Map.of(
            "(redis)?(hosts?|hostname|port|urls?|uris?|address|addresses|servers?|endpoints?)", "nodes",
            "(ssl|tls)(enabled)?|(sentinel|cluster)(master|nodes)", "nodes",
            "user", "username",
            "pass|pwd|auth|secret", "password",
            "db", "database",
            "prefix|namespace", "keyPrefix");

    private static final Set<String> MAPS = Set.of("attributes", "partitions");
    private static final Map<String, String> OF_ONE_ROUTE =
            Map.of("resignwhenstuck", "resignWhenStuck", "stopconsumerfirst", "stopConsumerFirst");
    private static final Set<String> OF_ONE_LOCK =
            Set.of("maxhold", "onlost", "holduntilcommit", "minhold", "permits", "failifnotacquired", "synchronous");
    private static final Set<String> OF_ONE_ENDPOINT = Set.of(
            "lockname",
            "operation",
            "separator",
            "period",
            "catchup",
            "repeat",
            "extendby",
            "handoverttl",
            "handoverheader",
            "scope",
            "initialevent");

    /** The variables that Kubernetes sets for each service. The group is the name of the service. */
    private static final Pattern SERVICE_LINK =
            Pattern.compile("(.+?)_(?:SERVICE_HOST|SERVICE_PORT(?:_\\w+)?|PORT(?:_\\d+_(?:TCP|UDP|SCTP)(?:_\\w+)?)?)");

    private UnknownOption() {}

    /**
     * Whether Kubernetes has set the variable for a service with a name such as {@code camel-redlock}. It always sets
     * that service's host too, which tells its {@code _PORT} from one that a user has typed.
     */
    public static boolean isSetByKubernetes(String variable, Predicate<String> isVariableSet) {
        Matcher link = SERVICE_LINK.matcher(variable);
        return link.matches() && isVariableSet.test(link.group(1) + "_SERVICE_HOST");
    }

    /** {@code name} is an option's name, or a whole property or variable. */
    public static String describe(String name, Collection<String> options) {
        String typed = OptionValues.letters(name).replaceFirst("^camel(cluster|component)redlock(configuration)?", "");
        if (meansAcknowledged(name)) {
            return name + " is not an option. To acknowledge findings, write " + ACKNOWLEDGED;
        }
        if (OF_ONE_ROUTE.containsKey(typed)) {
            return name + " is not an option here. Set " + OF_ONE_ROUTE.get(typed)
                    + " on the RedlockLeadershipPolicy of each route";
        }
        String nearest = nearest(typed, options);
        String message = name + " is not an option. The nearest option is " + StringHelper.camelCaseToDash(nearest);
        if (MAPS.contains(nearest)) {
            return message + ".NAME";
        }
        if (OF_ONE_LOCK.contains(typed) || OF_ONE_ENDPOINT.contains(typed)) {
            return message + ", but you can set this one for each lock, on the redlock: endpoint"
                    + (OF_ONE_LOCK.contains(typed) ? " or the RedlockPolicy" : "");
        }
        return nearest.equals("nodes")
                ? message + ", which takes host:port or a URL such as rediss://host:6379"
                : message;
    }

    /**
     * Whether the option, property or variable looks like an attempt at {@link #ACKNOWLEDGED}. No option begins like
     * that word.
     */
    public static boolean meansAcknowledged(String name) {
        return OptionValues.letters(name).matches("(camel(cluster|component)?redlock)?a(ck|kc|kn|cn).*");
    }

    private static String nearest(String typed, Collection<String> options) {
        return SYNONYMS.entrySet().stream()
                .filter(synonym -> typed.matches(synonym.getKey()) && options.contains(synonym.getValue()))
                .map(Map.Entry::getValue)
                .findAny()
                .orElseGet(() -> nearestOf(
                        typed,
                        options.stream()
                                .filter(option -> !option.equals("camelContext"))
                                .toList()));
    }

    /** Returns the name that differs least from the typed one. */
    public static String nearestOf(String typed, Collection<String> names) {
        return names.stream()
                .min(Comparator.comparingDouble(
                        name -> difference(OptionValues.letters(typed), OptionValues.letters(name))))
                .orElseThrow();
    }

    /** The Levenshtein distance as a share of the longer name, so that short options are not near to everything. */
    private static double difference(String typed, String option) {
        int[] row = new int[option.length() + 1];
        Arrays.setAll(row, column -> column);
        for (int line = 1; line <= typed.length(); line++) {
            int diagonal = row[0];
            row[0] = line;
            for (int column = 1; column <= option.length(); column++) {
                int replaced = diagonal + (typed.charAt(line - 1) == option.charAt(column - 1) ? 0 : 1);
                diagonal = row[column];
                row[column] = Math.min(replaced, Math.min(row[column], row[column - 1]) + 1);
            }
        }
        return (double) row[option.length()] / Math.max(typed.length(), option.length());
    }
}
