// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.upgrade;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.recipes.Once;
import java.time.Duration;

/**
 * A member that does work once. A command is a key and its retention in ms. The arguments are those of a
 * {@link PortableMember}.
 */
final class MarkMember {

    private MarkMember() {}

    public static void main(String[] arguments) throws Exception {
        try (Redlock redlock = PortableMember.connect(arguments)) {
            PortableMember.serve(
                    redlock,
                    words -> new Once(redlock, "orders")
                            .retention(Duration.ofMillis(Long.parseLong(words[1])))
                            .timeout(Duration.ofSeconds(40))
                            .run(words[0], (lease, signal) -> "ran")
                            .orElse("skipped"));
        }
    }
}
