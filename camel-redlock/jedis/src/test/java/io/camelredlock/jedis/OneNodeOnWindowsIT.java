// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis;

import io.camelredlock.testkit.RedisNodesExtension;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The contract on one node. It is no nested class, because a selection that also names methods would leave that out.
 */
@Tag("slow")
@Tag("scenario")
@EnabledOnOs(OS.WINDOWS)
final class OneNodeOnWindowsIT extends RedlockContractIT.OverJedis {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedlockContractIT.embedded(1);
}
