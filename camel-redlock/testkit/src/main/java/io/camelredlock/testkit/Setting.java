// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit;

import io.camelredlock.testkit.internal.contract.Fixture;
import java.util.List;

/** The fixture under the name that the released signature of {@code RedlockContract.setting()} has. */
final class Setting extends Fixture {

    Setting(RedisNodes nodes, List<RedisNode> answering, Connector connector) {
        super(nodes, answering, connector);
    }
}
