// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.round;

import io.camelredlock.core.RedlockOptions;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.SecureRandom;
import org.jspecify.annotations.Nullable;

/** Makes member ids that no two engines share, whatever the user sets: two members that think they are one both lead. */
public final class MemberId {

    private static final SecureRandom RANDOM = new SecureRandom();

    private MemberId() {}

    /** {@code host-pid}, if nothing else is configured. */
    public static String name(@Nullable String configured) {
        return configured == null || configured.isBlank()
                ? host() + "-" + ProcessHandle.current().pid()
                : configured;
    }

    /** {@code name-random}. */
    public static String unique(String name) {
        return name + "-" + Integer.toHexString(RANDOM.nextInt() | 0x80000000).substring(0, 6);
    }

    private static String host() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException unresolvable) {
            return "localhost"; // a machine that does not know its own name; pid and random part still tell members
            // apart
        }
    }

    /** The same options, as a member with an id of its own. */
    public static RedlockOptions makeUnique(RedlockOptions options) {
        return new RedlockOptions(
                options.ttl(),
                options.maxTtl(),
                options.previousMaxTtl(),
                options.takeover(),
                options.driftFactor(),
                options.nodeTimeout(),
                options.timeout(),
                options.retryCount(),
                options.retryDelay(),
                options.retryJitter(),
                options.extendPeriod(),
                options.stepDownMargin(),
                unique(options.memberId()),
                options.fencing(),
                options.notifications(),
                options.mixedTtl());
    }
}
