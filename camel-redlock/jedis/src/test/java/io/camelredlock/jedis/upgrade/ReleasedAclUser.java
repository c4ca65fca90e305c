// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.upgrade;

import io.camelredlock.core.harness.EarlierRelease;
import io.camelredlock.testkit.RedisNode;
import java.util.List;

/** The ACL user of the previous release's manual, which must still suffice. A restart of a node removes the user. */
public final class ReleasedAclUser {

    /** The settings of a {@link PortableMember} that logs in as this user. */
    public static final String LOGIN = "username=worker password=password";

    private ReleasedAclUser() {}

    public static void create(RedisNode node) {
        runAclLine(1, node);
    }

    /** Runs an {@code ACL SETUSER} command of the manual, counted from 1. Sentinels get the same login as the nodes. */
    static void runAclLine(int number, RedisNode node) {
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
