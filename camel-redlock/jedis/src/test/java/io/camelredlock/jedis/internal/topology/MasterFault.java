// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.Replication;

/** The ways in which a shard loses its master. */
enum MasterFault {
    CUT_OFF,
    KILLED,
    FROZEN,
    BY_HAND;

    /** Returns the new master as soon as the witnesses name it. */
    RedisNode inject(Replication replication, int shard) {
        RedisNode old = replication.master(shard);
        switch (this) {
            case CUT_OFF -> replication.isolate(old);
            case KILLED -> old.kill();
            case FROZEN -> old.freeze();
            case BY_HAND -> replication.failOver(shard);
        }
        RedisNode promoted = replication.awaitPromotion(old);
        if (this == FROZEN) {
            old.thaw();
        } else if (this == CUT_OFF) {
            assertThat(old.info("role")).isEqualTo("master");
        }
        return promoted;
    }
}
