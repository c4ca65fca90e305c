// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis;

import io.camelredlock.testkit.RedisNodesExtension;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

/** If the stage named two nested classes of {@link RedlockContractIT}, the report of one would overwrite that of the other. */
@Tag("slow")
@Tag("scenario")
@EnabledOnOs(OS.WINDOWS)
final class ContractOnWindowsIT {

    @Nested
    final class OnOneNode extends RedlockContractIT.OverJedis {
        @RegisterExtension
        static final RedisNodesExtension REDIS = RedlockContractIT.embedded(1);
    }

    @Nested
    final class OnThreeNodes extends RedlockContractIT.OverJedis {
        @RegisterExtension
        static final RedisNodesExtension REDIS = RedlockContractIT.embedded(3);
    }
}
