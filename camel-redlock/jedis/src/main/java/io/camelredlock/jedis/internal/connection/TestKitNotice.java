// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import io.camelredlock.jedis.JedisOptions;

/**
 * Tells the test kit, if it is on the class path, which keys a new engine will use. The kit can then mark its own fresh
 * servers as empty for that key prefix and database, so that a test does not wait for its first lock. Stateless.
 */
public final class TestKitNotice {

    private static final String RECEIVER = "io.camelredlock.testkit.internal.replication.FreshNodes";

    private TestKitNotice() {}

    public static void send(JedisOptions options) {
        try {
            Class.forName(RECEIVER)
                    .getMethod("prepare", String.class, String.class, int.class)
                    .invoke(null, String.join(",", options.nodes()), options.keyPrefix(), options.database());
        } catch (ClassNotFoundException _) {
            // This is no test with the kit.
        } catch (ReflectiveOperationException failed) {
            throw new IllegalStateException(
                    "redlock-testkit could not prepare its nodes; use the same version of it as of redlock-jedis",
                    failed);
        }
    }
}
