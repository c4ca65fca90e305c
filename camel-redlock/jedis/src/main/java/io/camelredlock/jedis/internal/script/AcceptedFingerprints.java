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
        this.argument = encode(false);
    }

    Rawable argument() {
        return argument;
    }

    /** A member may replace the {@code maxTtl} on the node only while all other members mix ttls as well (S-N5). */
    public void allowReplacing(boolean isAllowed) {
        argument = encode(isAllowed);
    }

    private Rawable encode(boolean mayReplace) {
        RedlockOptions engine = settings.engine();
        Duration shortest = mayReplace ? RedlockOptions.SHORTEST_MIXED_TTL : engine.maxTtl();
        String range = "\t" + engine.maxTtl().toMillis() + "\t" + shortest.toMillis() + "\t"
                + engine.longestMaxTtl().toMillis() + (mayReplace ? "\treplace" : "");
        String others = settings.otherFingerprints().stream()
                .map(other -> "\n" + other.text())
                .collect(Collectors.joining());
        return Argument.of(settings.fingerprint().text() + (engine.mixedTtl() ? range : "") + others);
    }
}
