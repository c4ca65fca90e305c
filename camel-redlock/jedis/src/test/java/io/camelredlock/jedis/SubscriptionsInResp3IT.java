// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis;

/** The same tests with the push messages of RESP3. */
final class SubscriptionsInResp3IT extends SubscriptionsIT {

    @Override
    JedisOptionsBuilder options() {
        return JedisOptions.builder().protocol(WireProtocol.RESP3);
    }
}
