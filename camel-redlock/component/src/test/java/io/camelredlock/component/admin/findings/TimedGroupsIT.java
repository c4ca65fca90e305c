// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.findings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.TestMember;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import org.apache.camel.builder.Builder;
import org.apache.camel.model.AggregateDefinition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A timer or a stop completes the groups, and so a follower does too. The timer of a stands still until a test lets it
 * run, so that the order of events is certain.
 */
@Tag("slow")
@Tag("lengthy")
@Tag("camel-contract")
final class TimedGroupsIT extends AggregatingMembers {

    private final ScheduledExecutorService timerOfA = Executors.newSingleThreadScheduledExecutor();
    private final CompletableFuture<?> timerMayRun = new CompletableFuture<>();

    enum Timer {
        INTERVAL,
        TIMEOUT;

        AggregateDefinition completes(AggregateDefinition batch) {
            return this == INTERVAL ? batch.completionInterval(500) : batch.completionTimeout(500);
        }
    }

    @BeforeEach
    void holdTimer() {
        timerOfA.execute(timerMayRun::join);
    }

    @AfterEach
    void stopTimer() {
        timerOfA.shutdownNow();
        timerMayRun.complete(null);
    }

    /** A follower knows the time-outs of the groups that were open when it started. */
    @ParameterizedTest
    @CsvSource({"INTERVAL, false", "INTERVAL, true", "TIMEOUT, false", "TIMEOUT, true"})
    void aFollowerSendsAGroupThatStillGrows(Timer timer, boolean hasIdempotentConsumer) throws Exception {
        skipsRepeats = hasIdempotentConsumer;
        StoredGroups ofA = groups("a", "orders");
        start(a, ofA, batch -> timer.completes(batch).timeoutCheckerExecutorService(timerOfA));
        order("1");

        Path file = hangWhileAdding(ofA, "2");
        start(b, groups("b", "orders"), timer::completes);
        awaitEntry("b confirms");
        workMayEnd.countDown();
        await("the source counts the order as done").until(() -> Files.notExists(file));
        timerMayRun.complete(null);

        await().until(ofA::isEmpty);
        Set<String> expected = hasIdempotentConsumer ? Set.of("1") : Set.of("1", "1,2");
        await().untilAsserted(() -> assertThat(batches()).hasSameElementsAs(expected));
        assertFinding(false, FINDING);
    }

    @Test
    void aFollowerThatStopsLosesOrdersInTheSameWay() throws Exception {
        skipsRepeats = true;
        StoredGroups ofA = groups("a", "orders");
        Consumer<AggregateDefinition> untilNine =
                batch -> batch.completionPredicate(Builder.body().endsWith("9")).forceCompletionOnStop();
        start(a, ofA, untilNine);
        order("1");
        start(b, groups("b", "orders"), untilNine);

        hangWhileAdding(ofA, "2");
        b.close();
        workMayEnd.countDown();
        await().until(() -> journal.has("a confirms") || journal.has("b confirms"));
        order("9");

        await().until(ofA::isEmpty);
        assertThat(batches()).containsExactly("1");
        assertFinding(false, FINDING);
    }

    private List<String> batches() {
        return sent().stream()
                .map(entry -> entry.substring(entry.lastIndexOf(' ') + 1))
                .toList();
    }

    @ParameterizedTest
    @EnumSource
    void withOwnTablesAFollowerLeavesOpenGroupsAndRunningBatchesAlone(Timer timer) throws Exception {
        StoredGroups ofA = startWithOwnTables(timer, "1");

        ofA.beforeWrite = this::awaitScansOfFollower;
        order("0");
        timerMayRun.complete(null);
        awaitEntry("a hangs");
        awaitScansOfFollower();
        workMayEnd.countDown();

        await().until(ofA::isEmpty);
        assertThat(sent()).containsExactly("a sends 1,0");
    }

    @ParameterizedTest
    @CsvSource({"INTERVAL, disable", "TIMEOUT, disable", "INTERVAL, stop", "TIMEOUT, stop"})
    void withOwnTablesALeaderSendsItsOpenGroupBeforeItLeaves(Timer timer, String how) throws Exception {
        startWithOwnTables(timer, "1");

        end(how);
        awaitLead(b);
        order("2");

        awaitEntry("b confirms");
        assertThat(sent()).containsExactly("a sends 1", "b sends 2");
    }

    @ParameterizedTest
    @EnumSource
    void withOwnTablesTheGroupOfALostLeaseWaitsUntilItsMemberLeadsAgain(Timer timer) throws Exception {
        StoredGroups ofA = loseLeaseWithOpenGroup(timer);

        network.heal();
        b.close();

        await().until(ofA::isEmpty);
        assertThat(sent()).containsExactly("b sends 2", "a sends 1");
    }

    /** The same tables get a new member, as after a crash. It only follows. */
    @ParameterizedTest
    @EnumSource
    void withOwnTablesThatGroupIsAlsoSentAfterARestart(Timer timer) throws Exception {
        StoredGroups ofA = loseLeaseWithOpenGroup(timer);

        try (TestMember restarted = TestMember.of(nodes, "restarted").withShortTtl()) {
            start(
                    restarted,
                    groups("restarted", "orders_a"),
                    batch -> timer.completes(batch).forceCompletionOnStop());

            await().until(ofA::isEmpty);
            assertThat(sent()).containsExactly("b sends 2", "restarted sends 1");
        }
    }

    @ParameterizedTest
    @EnumSource
    void withOwnTablesABadOrderSetsItsWholeBatchAside(Timer timer) throws Exception {
        StoredGroups ofA = startWithOwnTables(timer, "1", "bad");

        timerMayRun.complete(null);
        await().until(ofA::isEmpty);
        order("2");

        await().until(ofA::isEmpty);
        assertThat(rejected()).containsExactly("1,bad");
        assertThat(sent()).containsExactly("a sends 2");
    }

    /** Starts b while a has an open group with these orders. Returns the repository of a. */
    private StoredGroups startWithOwnTables(Timer timer, String... orders) throws Exception {
        StoredGroups ofA = groups("a", "orders_a");
        start(a, ofA, batch -> timer.completes(batch).forceCompletionOnStop().timeoutCheckerExecutorService(timerOfA));
        order(orders);
        start(b, groups("b", "orders_b"), batch -> timer.completes(batch).forceCompletionOnStop());
        return ofA;
    }

    private StoredGroups loseLeaseWithOpenGroup(Timer timer) throws Exception {
        a.withShortTtl();
        b.withShortTtl();
        StoredGroups ofA = startWithOwnTables(timer, "1");
        network.cut();
        awaitLead(b);
        timerMayRun.complete(null);
        order("2");
        awaitEntry("b confirms");
        return ofA;
    }
}
