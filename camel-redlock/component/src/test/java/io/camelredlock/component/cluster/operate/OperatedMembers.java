// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.operate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.Internals;
import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockException;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;

/** Members with {@code clusterActions} and otherwise default options, and an operator's view of them. */
@ExtendWith(RedisNodesExtension.class)
abstract class OperatedMembers {

    static final String OPERATOR = "night shift";

    final Journal journal = new Journal();
    final CountDownLatch workMayEnd = new CountDownLatch(1);

    RedisNodes redis;

    /** The option {@code nodes} of the next members. */
    String nodes;

    private final List<TestMember> members = new ArrayList<>();

    @BeforeEach
    void useAllNodes(RedisNodes all) {
        redis = all;
        nodes = all.addresses();
    }

    @AfterEach
    void stopMembers() {
        workMayEnd.countDown();
        members.forEach(TestMember::close);
    }

    void useNodes(int count) {
        nodes = redis.all().stream().limit(count).map(RedisNode::address).collect(Collectors.joining(","));
    }

    TestMember member(String name) {
        TestMember member = TestMember.of(nodes, name);
        member.service.setClusterActions(true);
        members.add(member);
        return member;
    }

    /** A member whose route in the namespace "orders" writes the member's name to the journal. */
    TestMember importer(String name) throws Exception {
        return member(name).route(TestRoutes.master("orders", "work", journal.step(name)));
    }

    /** Gives the member a Redis user of its name, with the permissions of the manual. */
    TestMember restricted(TestMember member) throws IOException {
        String user = member.context.getName();
        String line = Files.readAllLines(Path.of("../../src-docs/redis/connect.md")).stream()
                .filter(each -> each.startsWith("ACL SETUSER worker on"))
                .findFirst()
                .orElseThrow();
        redis.forEach(node -> node.command(
                "ACL", line.replace("ACL SETUSER worker", "SETUSER " + user).split(" ")));
        member.service.setUsername(user);
        member.service.setPassword("password");
        return member;
    }

    /** Starts the member, and waits until it can answer an operator. */
    static TestMember up(TestMember member) throws Exception {
        Redlock engine = member.start().service.redlock();
        soon().until(() ->
                engine.membership().read().toCompletableFuture().join().contains(member.id()));
        return member;
    }

    static RedlockAdmin admin(TestMember member) {
        return new RedlockAdmin(member.context, null, OPERATOR);
    }

    static String role(TestMember member) {
        return Internals.mbeanOf(member.peek("orders")).getRole();
    }

    static void awaitPaused(TestMember asked, String name) {
        soon().untilAsserted(() -> assertWaitsFor(asked, name, Map.of()));
    }

    static void assertWaitsFor(TestMember asked, String name, Map<String, String> whom) {
        assertThat(admin(asked).pauseStatus(name))
                .containsEntry("waitsFor", whom)
                .containsEntry("state", whom.isEmpty() ? "paused" : "pausing");
    }

    void awaitMore(String entry) {
        long before = journal.count(entry);
        soon().alias(entry).until(() -> journal.count(entry) > before);
    }

    void awaitEntry(String entry) {
        soon().alias(entry).until(() -> journal.has(entry));
    }

    /** Fails if the journal has an entry now, or gets one within this time. */
    void assertNoWorkFor(Duration time) {
        soon().during(time)
                .failFast(() -> assertThat(journal.entries()).isEmpty())
                .until(() -> true);
    }

    /** Repeats requests that Redis has not answered, as an operator would. */
    static ConditionFactory soon() {
        return await().pollInterval(Duration.ofMillis(20))
                .ignoreExceptionsMatching(failure ->
                        failure instanceof RedlockException || failure.getCause() instanceof RedlockException);
    }
}
