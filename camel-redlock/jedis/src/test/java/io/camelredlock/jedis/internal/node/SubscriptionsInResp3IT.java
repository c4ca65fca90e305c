// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisOptionsBuilder;
import io.camelredlock.jedis.WireProtocol;
import org.junit.jupiter.api.Tag;

/** The same tests with the push messages of RESP3. */
@Tag("thorough")
final class SubscriptionsInResp3IT extends SubscriptionsIT {

    @Override
    JedisOptionsBuilder options() {
        return JedisOptions.builder().protocol(WireProtocol.RESP3);
    }
}
