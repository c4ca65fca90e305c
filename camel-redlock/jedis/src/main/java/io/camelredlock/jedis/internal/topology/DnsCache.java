// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.core.RedlockOptions;
import java.security.Security;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How long the JVM remembers the IP address of a name, and what that costs if the name of a node moves. The JVM has no
 * API for this, so the class reads the same settings in the same order. It only reports: no decision of the engine
 * depends on it. Immutable.
 *
 * @param seconds negative for ever
 * @param setting the setting in force, for operators
 * @param remedy how to lower it
 */
record DnsCache(int seconds, String setting, String remedy) {

    /**
     * Code that sets the property after the JVM's first look-up would silence the warning, and leave the cache as it
     * is.
     */
    static final String NOT_IN_CODE =
            ". Make that setting before the JVM starts, not in code, because the JVM reads it only once";

    private static final String OF_SECURITY = "networkaddress.cache.ttl";
    private static final String OF_SYSTEM = "sun.net.inetaddr.ttl";
    private static final String USE_OPTION = "Start the JVM with -D" + OF_SYSTEM + "=1";
    private static final int DEFAULT_SECONDS = 30;

    /** IP addresses, and the names of the loopback interface. */
    private static final Pattern NEVER_MOVES = Pattern.compile("[\\d.]+|.*:.*|(.*\\.)?localhost\\.?");

    static DnsCache ofThisJvm() {
        return of(Security.getProperty(OF_SECURITY), System.getProperty(OF_SYSTEM));
    }

    static DnsCache of(@Nullable String ofSecurity, @Nullable String ofSystem) {
        return number(ofSecurity, Integer::valueOf)
                .map(seconds -> new DnsCache(
                        seconds,
                        "the security property " + OF_SECURITY + " is " + seconds,
                        "Set that security property to 1"))
                .or(() -> number(ofSystem, Integer::decode)
                        .map(seconds -> new DnsCache(seconds, OF_SYSTEM + " is " + seconds, USE_OPTION)))
                .orElseGet(() -> new DnsCache(
                        DEFAULT_SECONDS,
                        "neither " + OF_SYSTEM + " nor the security property " + OF_SECURITY + " is set",
                        USE_OPTION));
    }

    /** The JVM ignores a setting that is no number. */
    private static Optional<Integer> number(@Nullable String text, Function<String, Integer> parser) {
        try {
            return Optional.ofNullable(text).map(parser);
        } catch (NumberFormatException ignoredByTheJvm) {
            return Optional.empty();
        }
    }

    /**
     * What goes wrong if this name moves; empty if nothing does, or if the user has not said that it may move. The
     * engine adds the text to the fail-over check.
     */
    String warning(String host, @Nullable Duration addressLag, RedlockOptions engine) {
        if (addressLag == null
                || addressLag.isZero()
                || NEVER_MOVES.matcher(host).matches()) {
            return "";
        }
        Duration allowed = engine.ttl().minus(engine.extendPeriod()).minus(engine.stepDownMargin());
        String harm = "";
        if (usesUp(addressLag)) {
            harm += " Two members can then hold one lock, because addressLag allows only " + addressLag.toMillis()
                    + " ms for this cache and the DNS record together.";
        }
        if (engine.takeover().keepsTerms() && usesUp(allowed)) {
            harm += " Leases then end and new locks stall, because members must reach the new master within "
                    + allowed.toMillis() + " ms.";
        }
        return harm.isEmpty()
                ? ""
                : "if its name moves to another IP address, the JVM's DNS cache keeps the old one "
                        + (seconds < 0 ? "for ever" : "for up to " + seconds + " s") + " (" + setting + ")." + harm
                        + " " + remedy;
    }

    /**
     * Whether the JVM's cache alone takes up the whole {@code addressLag}. Even one of exactly that length leaves no
     * time for the name to change.
     */
    private boolean usesUp(Duration time) {
        return seconds < 0 || Duration.ofSeconds(seconds).compareTo(time) >= 0;
    }
}
