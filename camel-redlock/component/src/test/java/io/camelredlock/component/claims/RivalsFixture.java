// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.claims;

import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Gives each test two new members on a Redis of its own, which it may restart. */
abstract class RivalsFixture {

    @RegisterExtension
    final RedisNodesExtension redis = RedisNodesExtension.of(1);

    Rivals members;

    @BeforeEach
    void createMembers(RedisNodes nodes) {
        members = new Rivals(nodes);
    }

    @AfterEach
    void stopMembers() {
        members.close();
    }
}
