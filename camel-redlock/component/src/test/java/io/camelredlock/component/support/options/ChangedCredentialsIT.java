// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.support.options;

import static io.camelredlock.component.fixture.TestMember.TTL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterView;
import io.camelredlock.component.fixture.TwoMembers;
import io.camelredlock.testkit.RedisNodes;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A running service follows a change of its user and password. */
@Tag("slow")
final class ChangedCredentialsIT extends TwoMembers {

    @Test
    void keepsItsTermWhenTheOldUserIsDeleted(RedisNodes nodes) throws Exception {
        shortenTtl();
        switchTo("blue", nodes);
        RedlockClusterView view = a.start().leading("orders");
        long term = view.fencingToken().orElseThrow();
        assertThat(clients(nodes)).contains("user=blue");

        switchTo("green", nodes);
        await().untilAsserted(
                        () -> assertThat(clients(nodes)).contains("user=green").doesNotContain("user=blue"));
        nodes.forEach(node -> assertThat(node.command("ACL", "DELUSER", "blue")).isEqualTo(1L));

        await().during(TTL).until(() -> view.getLocalMember().isLeader());
        assertThat(view.fencingToken()).hasValue(term);
    }

    private void switchTo(String user, RedisNodes nodes) {
        nodes.forEach(node -> node.command("ACL", "SETUSER", user, "on", ">secret-" + user, "~*", "&*", "+@all"));
        a.service.setUsername(user);
        a.service.setPassword("secret-" + user);
    }

    private static String clients(RedisNodes nodes) {
        return nodes.stream().map(node -> node.ask(jedis -> jedis.clientList())).collect(Collectors.joining());
    }
}
