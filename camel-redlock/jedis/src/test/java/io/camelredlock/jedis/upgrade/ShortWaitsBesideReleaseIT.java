// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.upgrade;

import static io.camelredlock.jedis.upgrade.Deployment.safe;
import static io.camelredlock.jedis.upgrade.EarlierRelease.V0_2_0;
import static io.camelredlock.jedis.upgrade.VersionedMember.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.jedis.internal.topology.Scenarios;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Today's members wait less than those of 0.2.0, and record more on the server to do so. Each release must still wait
 * for a holder of the other. That holder is cut off, so it works until its lease ends, and a wait that is too short
 * shows as two owners.
 */
@Tag("slow")
@Tag("scenario")
@Tag("upgrade")
final class ShortWaitsBesideReleaseIT {

    private static final String LOCK_KEY = "redlock:" + PortableMember.LOCK;
    private static final String SHARED = "clusterId=shared";

    @TestFactory
    List<DynamicTest> scenarios() {
        return V0_2_0.run(new Scenarios(7)
                .add("unused server", safe(V0_2_0, server().unknown(), this::unusedServer))
                .add("forced by today's member", safe(V0_2_0, server(), on -> forceRelease(on, on.current(SHARED))))
                .add("forced by 0.2.0", safe(V0_2_0, server(), on -> forceRelease(on, on.released(SHARED))))
                .add("volatile-lru evicts", safe(V0_2_0, evicting("volatile-lru"), this::evict))
                .add("allkeys-lru evicts", safe(V0_2_0, evicting("allkeys-lru"), this::evict))
                .add("flush before today's member starts", safe(V0_2_0, server().unknown(), this::flushBeforeStart))
                .add("classic overlaps", Deployment.of(V0_2_0, server(), this::classicOverlaps)));
    }

    private void forceRelease(Deployment deployment, VersionedMember operator) {
        new Pair(deployment)
                .loseTheLockOfEach(server -> assertThat(operator.ask("force")).isEqualTo("true"));
    }

    private void evict(Deployment deployment) {
        new Pair(deployment)
                .loseTheLockOfEach(server -> assertThat(server.evict()).isPositive());
    }

    /** The control: without a wait the log shows two owners. */
    private void classicOverlaps(Deployment deployment) {
        Pair pair = new Pair(deployment, "takeover=CLASSIC");

        eventually().until(() -> {
            pair.loseTheLockOfEach(RedisNode::flush);
            return !deployment.log().violations().isEmpty();
        });
    }

    private void unusedServer(Deployment deployment) {
        RedisNode server = deployment.nodes().get(0);
        awaitUptimeBeyondAnyWait(server);
        long beforeFirstMember = System.currentTimeMillis();

        deployment.current(SHARED).close(); // Only a member on the port of the server itself dates its marker.
        Pair pair = new Pair(deployment);

        String marker = server.get("redlock-node:marker").orElseThrow();
        assertThat(Long.parseLong(marker.split(":", -1)[3]))
                .as("today's member dated the marker from the server's start")
                .isLessThan(beforeFirstMember);
        pair.loseTheLockOfEach(RedisNode::flush);
        pair.loseTheLockOfEach(deployment::restartEmpty);
    }

    /** An old and empty server is not unused if a member of 0.2.0 has locked there. */
    private void flushBeforeStart(Deployment deployment) {
        RedisNode server = deployment.nodes().get(0);
        FaultProxy releasedLink = server.newProxy();
        FaultProxy currentLink = server.newProxy();
        VersionedMember released = deployment.released(SHARED, "nodes=" + releasedLink.address());
        currentLink.refuse();
        String settings = String.join(" ", EarlierRelease.LOGIN, SHARED, "nodes=" + currentLink.address());
        try (VersionedMember current = VersionedMember.current(deployment.log(), settings)) {
            assertThat(current.ask("conditions")).doesNotContain("[ok");
            awaitUptimeBeyondAnyWait(server);
            released.acquire();

            releasedLink.cut();
            server.flush();
            currentLink.heal();

            current.acquire();
        }
    }

    private static void awaitUptimeBeyondAnyWait(RedisNode server) {
        eventually().until(() -> Long.parseLong(server.info("uptime_in_seconds")) > 7);
    }

    private static RedisNodes.Builder server() {
        return RedisNodes.builder().nodes(1);
    }

    private static RedisNodes.Builder evicting(String policy) {
        return server().arguments("--maxmemory", "100mb", "--maxmemory-policy", policy);
    }

    /** One member of each release, each behind a link of its own. Today's connects first. */
    private static final class Pair {

        private final RedisNode server;
        private final FaultProxy currentLink;
        private final FaultProxy releasedLink;
        private final VersionedMember current;
        private final VersionedMember released;

        Pair(Deployment deployment, String... settings) {
            server = deployment.nodes().get(0);
            currentLink = server.newProxy();
            releasedLink = server.newProxy();
            current = deployment.current(SHARED, "nodes=" + currentLink.address(), String.join(" ", settings));
            released = deployment.released(SHARED, "nodes=" + releasedLink.address(), String.join(" ", settings));
        }

        void loseTheLockOfEach(Consumer<RedisNode> fault) {
            current.acquire();
            lose(currentLink, fault, released);
            current.awaitAllVotes();
            lose(releasedLink, fault, current);
            released.awaitAllVotes();
            current.ask("release");
        }

        private void lose(FaultProxy holdersLink, Consumer<RedisNode> fault, VersionedMember next) {
            holdersLink.cut();
            fault.accept(server);
            assertThat(server.get(LOCK_KEY)).isEmpty();
            next.acquire();
            holdersLink.heal();
            holdersLink.reset();
        }
    }
}
