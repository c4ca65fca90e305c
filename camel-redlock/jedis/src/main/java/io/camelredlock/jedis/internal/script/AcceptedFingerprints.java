// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import io.camelredlock.core.RedlockOptions;
import java.time.Duration;
import java.util.stream.Collectors;
import redis.clients.jedis.args.Rawable;

/** The fingerprints under which this member uses a node, in the form that {@code config.lua} reads. Safe for use by several threads. */
public final class AcceptedFingerprints {

    private final NodeSettings settings;
    private volatile Rawable argument;

    AcceptedFingerprints(NodeSettings settings) {
        this.settings = settings;
        this.argument = from(settings.engine().maxTtl());
    }

    Rawable argument() {
        return argument;
    }

    /** A member may replace a shorter {@code maxTtl} on the node only while all other members would wait for its leases (S-N5). */
    public void allowRaise(boolean isAllowed) {
        argument = from(
                isAllowed
                        ? RedlockOptions.SHORTEST_MIXED_TTL
                        : settings.engine().maxTtl());
    }

    private Rawable from(Duration shortest) {
        RedlockOptions engine = settings.engine();
        String range = "\t" + engine.maxTtl().toMillis() + "\t" + shortest.toMillis() + "\t"
                + engine.longestMaxTtl().toMillis();
        String others = settings.otherFingerprints().stream()
                .map(other -> "\n" + other.text())
                .collect(Collectors.joining());
        return Argument.of(settings.fingerprint().text() + (engine.mixedTtl() ? range : "") + others);
    }
}
