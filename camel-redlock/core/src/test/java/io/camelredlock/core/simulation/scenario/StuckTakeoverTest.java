// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.simulation.MutedLog;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A directed schedule in which the nodes of a takeover wait can extend its keys but cannot mint its token. */
@ExtendWith(MutedLog.class)
class StuckTakeoverTest {

    @Test
    void waitThatCannotMintStartsOver() {
        ModelCluster cluster = new ModelCluster(3, Takeover.STRICT);
        Duration ttl = Duration.ofSeconds(3);
        ModelServer blocked = cluster.servers().get(0);
        ModelServer right = cluster.servers().get(1);
        cluster.servers().forEach(server -> server.longest(ttl));
        blocked.takeBy("crashed", Resource.lock("lock"), ttl);
        Redlock member = cluster.member("waiter").redlock();
        var acquired = member.acquireAsync(member.request("lock").timeout(LeaseRequest.FOREVER));
        cluster.pass(Duration.ofSeconds(1));

        // the old key now lasts an hour, and the third node is ahead of the majority
        blocked.stepClock(Duration.ofHours(-1));
        right.stepClock(Duration.ofHours(-1));

        assertThat(cluster.await(acquired, ttl.multipliedBy(6))).isPresent();
        assertThat(right.count(Verb.MINT)).as("attempts to mint").isGreaterThan(10);
    }
}
