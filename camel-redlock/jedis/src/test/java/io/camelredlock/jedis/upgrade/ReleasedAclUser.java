// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.upgrade;

import io.camelredlock.core.harness.EarlierRelease;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.util.List;

/** The ACL user of the previous release's manual, which must still suffice. A restart of a node removes the user. */
public final class ReleasedAclUser {

    /** The settings of a {@link PortableMember} that logs in as this user. */
    public static final String LOGIN = "username=worker password=password";

    private ReleasedAclUser() {}

    public static void create(RedisNode node) {
        runAclLine(1, node);
    }

    /** Creates the user on all masters and replicas, and its counterpart on the Sentinels or cluster nodes. */
    public static void createOnAll(RedisNodes nodes) {
        servers(nodes).forEach(ReleasedAclUser::create);
        if (isReplicated(nodes)) {
            int line = nodes.addresses().contains("sentinel") ? 2 : 3;
            nodes.replication().witnesses().forEach(witness -> runAclLine(line, witness));
        }
    }

    /** Returns all masters and replicas. */
    public static List<RedisNode> servers(RedisNodes nodes) {
        return isReplicated(nodes) ? nodes.replication().servers() : nodes.all();
    }

    private static boolean isReplicated(RedisNodes nodes) {
        return nodes.addresses().contains("://");
    }

    /** Runs an {@code ACL SETUSER} command of the manual, counted from 1. Sentinels get the same login as the nodes. */
    private static void runAclLine(int number, RedisNode node) {
        List<String> commands = EarlierRelease.PREVIOUS
                .read("src-docs/redis/connect.md")
                .lines()
                .filter(line -> line.startsWith("ACL SETUSER"))
                .toList();
        node.command(
                "ACL",
                commands.get(number - 1)
                        .substring("ACL ".length())
                        .replace("watcher", "worker")
                        .split(" "));
    }
}
