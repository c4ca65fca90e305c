// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A killed node takes no lock with it, however recent the grant. */
final class NodeDeathIT {

    private static final Duration TTL = Duration.ofSeconds(4);
    private static final int LOCKS = 100;

    @RegisterExtension
    static final RedisNodesExtension REDIS = Engines.nodes(9);

    @RegisterExtension
    final Engines engines = new Engines();

    @Test
    void freshLocksSurviveTheDeathOfAnyNode(RedisNodes nodes) {
        List<Lease> held = new ArrayList<>();
        for (int dying = 0; dying < 3; dying++) { // three separate sets of nodes, so that the test waits only once
            List<RedisNode> three = nodes.all().subList(3 * dying, 3 * dying + 3);
            Redlock redlock = engines.connected(Engines.addresses(three), Engines.ttl(TTL));
            IntStream.range(0, LOCKS).forEach(i -> held.add(Engines.hold(redlock, "lock-" + i)));
            three.get(dying).kill();
        }

        Engines.pass(TTL.plus(TTL.dividedBy(2)));

        assertThat(held).allSatisfy(lease -> assertThat(lease.loss()).isEmpty());
    }
}
