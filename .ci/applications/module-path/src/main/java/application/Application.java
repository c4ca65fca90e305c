// SPDX-License-Identifier: Apache-2.0
package application;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;

/** Takes one lock on the Redis that the argument names. */
public final class Application {

    private Application() {}

    public static void main(String[] arguments) throws Exception {
        JedisOptions redis = JedisOptions.builder().nodes(arguments[0]).build();
        try (Redlock redlock = JedisRedlock.connect(redis, RedlockOptions.defaults())) {
            long token = redlock.use(redlock.request("report"), (lease, signal) -> lease.fencingToken());
            System.out.println("Lock taken in " + Redlock.class.getModule() + ", token " + token);
        }
    }
}
