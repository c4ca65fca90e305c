// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.monitor;

import static io.camelredlock.component.Internals.viewsOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.core.Takeover;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Health and console say whether a leader would outlast a fail-over, and a follower names the leader after one. */
@Tag("slow")
final class FailOverOutlookIT {

    @Test
    void namesTheModeThatWouldEndATermAndDelayLocks() throws Exception {
        try (RedisNodes nodes = RedisNodes.start(1);
                TestMember guarded = TestMember.of(nodes, "guarded");
                TestMember usual = TestMember.of(nodes, "usual")) {
            usual.start().leading("orders");
            await().until(() -> outlook(usual).equals(Map.of("leaderSurvives", true, "locksSurvive", true)));
            assertThat(console(usual)).contains("a leader would keep its term; locks would go on within seconds");

            guarded.service.setTakeover(Takeover.GUARDED);
            guarded.start().view("orders");

            await().until(() -> outlook(usual).containsKey("obstacle"));
            assertThat(outlook(usual).containsValue(true)).isFalse();
            assertThat(console(usual)).contains("the whole takeover wait: a member uses takeover=guarded");
            assertThat(outlook(guarded).get("obstacle")).isEqualTo("this member does not use takeover=rollCall");
        }
    }

    @Test
    void namesAMissingPermission() throws Exception {
        try (RedisNodes nodes = RedisNodes.start(1);
                TestMember member = TestMember.of(nodes, "a")) {
            nodes.get(0).command("ACL", "SETUSER", "default", "-zadd");
            member.start().view("orders");

            await().until(() -> String.valueOf(outlook(member).get("obstacle")).contains("zadd"));
        }
    }

    @Test
    void followerNamesTheKeptLeaderDuringTheWait() throws Exception {
        try (RedisNodes nodes = RedisNodes.start(1);
                TestMember a = TestMember.of(nodes, "a");
                TestMember b = TestMember.of(nodes, "b")) {
            var ofA = a.start().leading("orders");
            var ofB = b.start().view("orders");
            await().until(() -> TestMember.leaderOf(ofB).equals(a.id()));

            promoteAgain(nodes.get(0));

            await().until(() -> b.service.redlock().takeoverDelay().isPresent());
            assertThat(TestMember.leaderOf(ofB)).isEqualTo(a.id());
            assertThat(ofA.getLocalMember().isLeader()).isTrue();
        }
    }

    /**
     * A server that was a replica for a moment looks like a promoted one, and has all keys. It must not follow itself:
     * its own late request to synchronise would erase the sign of the promotion.
     */
    private static void promoteAgain(RedisNode server) throws IOException {
        try (Socket unreachable = new Socket()) {
            unreachable.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            server.command("REPLICAOF", "127.0.0.1", Integer.toString(unreachable.getLocalPort()));
            server.command("REPLICAOF", "NO", "ONE");
        }
    }

    private static Map<?, ?> outlook(TestMember member) {
        return viewsOf(member.service).report().asMap().get("failover") instanceof Map<?, ?> found ? found : Map.of();
    }

    private static String console(TestMember member) {
        return viewsOf(member.service).report().toString();
    }
}
