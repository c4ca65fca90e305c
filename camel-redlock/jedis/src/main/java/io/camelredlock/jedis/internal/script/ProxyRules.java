// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Takeover;

/** Refuses features that do not work behind a proxy, because they need a second key or the server's identity (S-N4). */
public final class ProxyRules {

    private ProxyRules() {}

    /**
     * Checks the options of the engine.
     *
     * @throws IllegalArgumentException names the option and the rule
     */
    static void check(RedlockOptions engine) {
        if (engine.takeover() != Takeover.CLASSIC) {
            throw refused("takeover", engine.takeover(), "classic", "a proxy hides whether a server lost its data");
        }
        if (engine.fencing()) {
            throw refused("fencing", true, "false", "a counter is a second key");
        }
        if (engine.notifications()) {
            throw refused("notifications", true, "false", "proxies carry none");
        }
    }

    private static IllegalArgumentException refused(String option, Object value, String right, String reason) {
        return new IllegalArgumentException(
                option + " " + value + " does not work with proxy nodes: set it to " + right + "; " + reason);
    }
}
