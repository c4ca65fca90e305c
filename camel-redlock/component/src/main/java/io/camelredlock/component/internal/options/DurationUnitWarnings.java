// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.options;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of a duration that was probably meant to be far longer: {@code 60} for 60 seconds, or {@code 1M} for a month.
 * The value keeps its meaning, because running applications may rely on it. Thread-safe.
 */
public final class DurationUnitWarnings {

    private static final Logger LOG = LoggerFactory.getLogger(DurationUnitWarnings.class);

    private static final Pattern DOUBTFUL = Pattern.compile("\\+?0*([1-9]\\d*)\\s*(M?)");
    private static final int MAX_WARNINGS = 100;

    /**
     * The values that have been warned of. A route with {@code toD} may create an endpoint for each exchange, and would
     * repeat the warning.
     */
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    public void check(String option, String text) {
        Matcher value = DOUBTFUL.matcher(text.strip());
        if (!value.matches() || warned.size() >= MAX_WARNINGS || !warned.add(option + "=" + text)) {
            return;
        }
        String number = value.group(1);
        if (value.group(2).isEmpty()) {
            LOG.warn(
                    "{}={} has no unit, so it means {} ms. Add the unit that you mean: ms, s, m, h or d",
                    option,
                    value.group(),
                    number);
        } else {
            LOG.warn(
                    "{}={} means {} min, not months. Write {}m for minutes, or days such as 30d",
                    option,
                    value.group(),
                    number,
                    number);
        }
    }
}
