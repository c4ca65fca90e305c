// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.exchange.outage;

import static io.camelredlock.core.harness.Patience.PATIENCE;

import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.core.Redlock;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNodes;
import java.util.List;

/** A member with a short ttl, which a test can cut off from the only Redis while a rival still reaches that. */
final class CutOffMember implements AutoCloseable {

    final LockContext locks;
    final FaultProxy link;
    private final RedisNodes nodes;

    CutOffMember(RedisNodes nodes) {
        this.nodes = nodes;
        link = nodes.get(0).newProxy();
        locks = memberAt(link.address());
    }

    /** The id is needed, because the default follows from the address. */
    private LockContext memberAt(String address) {
        LockContext member = new LockContext(nodes).withShortTtl();
        member.component().getConfiguration().setNodes(address);
        member.component().getConfiguration().setClusterId("shop");
        return member;
    }

    /** Lets a rival hold and release each of the locks. */
    void overtake(List<String> names) throws Exception {
        try (LockContext rival = memberAt(nodes.addresses())) {
            rival.context.start();
            Redlock engine = rival.component().redlock();
            for (String name : names) {
                engine.acquire(engine.request(name).timeout(PATIENCE))
                        .orElseThrow()
                        .close();
            }
        }
    }

    @Override
    public void close() {
        link.heal();
        locks.close();
    }
}
