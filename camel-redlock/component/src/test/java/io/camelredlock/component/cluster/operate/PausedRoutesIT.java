// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.operate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.component.Internals;
import io.camelredlock.component.fixture.FlakyDatabase;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.RedlockException;
import io.camelredlock.testkit.RedisNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.camel.Processor;
import org.apache.camel.builder.RouteBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a pause stops the routes of a namespace, and how it ends. */
@Tag("slow")
final class PausedRoutesIT extends OperatedMembers {

    @ParameterizedTest(name = "{0} on {1} nodes")
    @CsvSource({"master, 1", "policy, 3"})
    void drainsAndOutlastsAllMembers(String kind, int count) throws Exception {
        useNodes(count);
        Processor work = journal.workUntil(workMayEnd, "work");
        Supplier<RouteBuilder> route =
                () -> kind.equals("master") ? TestRoutes.master("orders", "work", work) : TestRoutes.clustered(work);
        TestMember a = up(restricted(member("a")).route(route.get()));
        awaitEntry("work begins");
        TestMember b = up(restricted(member("b")).route(route.get()));

        admin(b).pause("orders", "maintenance", null);
        soon().until(() -> role(a).equals("leaving"));
        soon().untilAsserted(() -> assertWaitsFor(b, "orders", Map.of(a.id(), "working")));
        workMayEnd.countDown();
        awaitPaused(b, "orders");
        assertThat(journal.count("work ends")).isEqualTo(journal.count("work begins"));
        assertThat(Internals.mbeanOf(a.peek("orders")).getLastLoss()).contains("in order", "paused");

        journal.clear();
        a.close();
        b.close();
        TestMember c = up(restricted(member("c")).route(route.get()));
        c.leading("stock");
        awaitPaused(c, "orders");
        assertNoWorkFor(Duration.ofMillis(500));
        assertThat(role(c)).isEqualTo("paused");
        assertThat(Internals.mbeanOf(c.peek("orders")).getTransitions()).isZero();

        assertThat(admin(c).resume("orders")).contains("is resumed");
        awaitEntry("work ends");
        assertThat(admin(c).resume("orders")).contains("was not paused");
        assertThat(admin(c).pauseStatus("orders")).isEqualTo(Map.of("name", "orders", "state", "active"));
    }

    @Test
    void enableLiftsNoPauseAndResumeNoDisable() throws Exception {
        TestMember a = up(importer("a"));
        awaitEntry("a");
        admin(a).pause("orders", "maintenance", "");
        awaitPaused(a, "orders");
        journal.clear();

        assertThat(admin(a).enable("orders")).contains("once its pause has ended");
        assertThat(role(a)).isEqualTo("paused");
        admin(a).disable("orders");
        admin(a).resume("orders");

        assertNoWorkFor(Duration.ofMillis(500));
        assertThat(role(a)).isEqualTo("disabled");
    }

    @Test
    void aSecondPauseReplacesTheEndWhichThenComesByItself() throws Exception {
        TestMember a = up(importer("a"));
        awaitEntry("a");
        admin(a).pause("orders", "maintenance", "366d");
        awaitPaused(a, "orders");

        long ordered = System.currentTimeMillis();
        admin(a).pause("orders", "nearly done", "1s");

        awaitMore("a");
        assertThat(System.currentTimeMillis() - ordered).isGreaterThanOrEqualTo(1_000);
    }

    @Test
    void aMemberThatCannotReadThePausesBeginsNoTerm() throws Exception {
        useNodes(1);
        redis.get(0).command("HSET", "redlock-node:pauses", "wrong", "type");
        TestMember a = up(importer("a"));
        assertNoWorkFor(Duration.ofMillis(500));
        assertThat(a.service.isLeader("orders")).isFalse();

        redis.get(0).command("DEL", "redlock-node:pauses");

        awaitEntry("a");
    }

    @Test
    void aResumeDuringTheDrainContinuesTheTerm() throws Exception {
        TestMember a = up(member("a").route(TestRoutes.master("orders", "work", journal.workUntil(workMayEnd, "a"))));
        awaitEntry("a begins");
        long term = a.peek("orders").fencingToken().orElseThrow();
        admin(a).pause("orders", "a mistake", null);
        soon().until(() -> role(a).equals("leaving"));

        admin(a).resume("orders");
        soon().until(() -> role(a).equals("leader"));
        workMayEnd.countDown();

        awaitMore("a begins");
        assertThat(a.peek("orders").fencingToken()).hasValue(term);
    }

    @Test
    @Tag("lengthy")
    void withBalanceTheStandbyDoesNotTakeAResumedNamespace() throws Exception {
        TestMember a = importer("a").withShortTtl();
        TestMember standby = importer("standby").withShortTtl();
        a.service.setBalance(true);
        standby.service.setBalance(true);
        standby.service.setWeight(0);
        up(a);
        awaitEntry("a");
        admin(up(standby)).pause("orders", "maintenance", null);
        awaitPaused(standby, "orders");
        journal.clear();
        assertNoWorkFor(TestMember.TTL);
        assertThat(List.of(role(a), role(standby))).containsOnly("paused");

        admin(standby).resume("orders");

        awaitEntry("a");
        assertThat(journal.entries()).containsOnly("a");
    }

    @Test
    @Tag("lengthy")
    void aLastResortDoesNotTakeAResumedNamespace() throws Exception {
        TestMember a = member("a");
        FlakyDatabase.of(a.context).refuse();
        a.service.setResignWhenFailing(3_000);
        up(a.route(TestRoutes.of(
                        r -> r.from("master:orders:" + FlakyDatabase.POLL).stop())))
                .leading("orders");
        TestMember b = up(importer("b"));
        awaitEntry("b");
        admin(b).pause("orders", "maintenance", null);
        awaitPaused(b, "orders");
        journal.clear();
        assertNoWorkFor(Duration.ofSeconds(6)); // longer than any vacancy that a last resort waits for
        int transitions = Internals.mbeanOf(a.peek("orders")).getTransitions();

        admin(a).resume("orders");

        awaitEntry("b");
        assertThat(Internals.mbeanOf(a.peek("orders")).getTransitions()).isEqualTo(transitions);
    }

    @Test
    @Tag("lengthy")
    void outlastsARedisThatRestartsEmptyEvictsAndIsFull() throws Exception {
        useNodes(1);
        RedisNode node = redis.get(0);
        TestMember a = up(importer("a").withShortTtl());
        awaitEntry("a");
        admin(a).pause("orders", "maintenance", null);
        awaitPaused(a, "orders");
        journal.clear();

        node.kill();
        assertThatThrownBy(() -> admin(a).resume("orders")).isInstanceOf(RedlockException.class);
        assertThatThrownBy(() -> admin(a).pauseStatus("orders")).isInstanceOf(RedlockException.class);
        TestMember b = importer("b").withShortTtl().start();
        node.restartEmpty();
        b.leading("stock");
        awaitPaused(b, "orders");
        a.close();
        b.close();

        node.command("SET", "page", "cached", "EX", "600");
        node.command("CONFIG", "SET", "maxmemory-policy", "volatile-lru");
        node.command("CONFIG", "SET", "maxmemory", "1");
        soon().until(() -> node.get("page").isEmpty());
        node.command("CONFIG", "SET", "maxmemory-policy", "noeviction");
        node.command("CONFIG", "SET", "maxmemory", "0");
        TestMember c = up(importer("c").withShortTtl());
        c.leading("stock");
        assertNoWorkFor(Duration.ofSeconds(2));

        node.command("CONFIG", "SET", "maxmemory", "1");
        admin(c).resume("orders");
        node.command("CONFIG", "SET", "maxmemory", "0");
        awaitEntry("c");
    }
}
