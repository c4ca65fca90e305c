// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.camel;

import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.camel.CamelContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses a Camel release that is too old, and warns of one that is newer than those on which the contract tests have
 * run. We rely on Camel's internals, so such a release may change how routes stop, fail over or redeliver.
 */
public final class CamelVersionCheck {

    /** The newest minor version in the profiles of the parent POM. */
    static final String NEWEST_TESTED = "4.24";

    private static final String OLDEST = "4.18";

    private static final Logger LOG = LoggerFactory.getLogger(CamelVersionCheck.class);
    private static final Pattern MINOR = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})");
    private static final Set<CamelContext> WARNED =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    private CamelVersionCheck() {}

    /** Fails on an old release, which could otherwise throw a {@link LinkageError} that names no version. */
    public static void refuseOld(CamelContext context) {
        String version = String.valueOf(context.getVersion());
        // In a shaded jar Camel may report the application's version, and Camel 2 cannot load our classes.
        if (isBefore(version, OLDEST) && !isBefore(version, "3.0")) {
            throw new IllegalStateException("camel-redlock needs Camel " + OLDEST + " or later, but found Camel "
                    + version + ". Use Camel 4.22, or " + OLDEST + " on Quarkus");
        }
    }

    /** Warns once per context, however many engines it has. */
    public static void check(CamelContext context) {
        String version = String.valueOf(context.getVersion());
        if (rank(version) > rank(NEWEST_TESTED) && WARNED.add(context)) {
            LOG.warn(
                    "Camel {} is newer than {}, the newest release with which this camel-redlock was tested."
                            + " Upgrade camel-redlock, or test that your routes stop, fail over and redeliver as before",
                    version,
                    NEWEST_TESTED);
        }
    }

    /** Whether the version is older than the given minor version. False if the version is unknown. */
    public static boolean isBefore(String version, String minor) {
        return rank(version) > 0 && rank(version) < rank(minor);
    }

    /**
     * Turns a version into a number that can be compared. A shaded jar may have lost the version, which then counts as
     * 0.
     */
    private static int rank(String version) {
        Matcher parts = MINOR.matcher(version);
        return parts.lookingAt() ? Integer.parseInt(parts.group(1)) * 10_000 + Integer.parseInt(parts.group(2)) : 0;
    }
}
