// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.findings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Both members have their aggregator on the same tables, and only the size completes a group. */
@Tag("slow")
@Tag("lengthy")
@Tag("camel-contract")
final class SharedGroupsIT extends AggregatingMembers {

    private final StoredGroups ofA = groups("a", "orders");
    private final StoredGroups ofB = groups("b", "orders");

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFollowerSendsTheRunningBatchOfTheLeaderAgain(boolean byPolicy) throws Exception {
        isUnderPolicy = byPolicy;

        startFollowerAmidBatch();
        awaitEntry("b confirms");
        endSlowBatch();

        assertThat(sent()).containsExactly("b sends 1,0", "a sends 1,0");
        assertFinding(false, FINDING);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void withTheCureTheFollowerSkipsThatBatch(boolean byPolicy) throws Exception {
        isUnderPolicy = byPolicy;
        skipsRepeats = true;

        startFollowerAmidBatch();
        awaitEntry("b recovers");
        endSlowBatch();
        awaitEntry("b confirms");

        assertThat(sent()).containsExactly("a sends 1,0");
        assertFinding(true, FINDING);
    }

    @Test
    void withTheCureALostLeaseNeitherLosesNorRepeatsABatch() throws Exception {
        skipsRepeats = true;
        a.withShortTtl();
        b.withShortTtl();
        startFollowerAmidBatch();
        awaitEntry("b recovers");

        network.cut();
        awaitEntry("b sends 1,0");
        workMayEnd.countDown();
        await().until(() -> a.context.getInflightRepository().size() == 0);
        order("2", "3");

        await().until(ofB::isEmpty);
        assertThat(sent()).containsExactly("b sends 1,0", "b sends 2,3");
    }

    @Test
    void withTheCureTheNextLeaderGoesOnWithAnOpenGroup() throws Exception {
        skipsRepeats = true;
        a.withShortTtl();
        b.withShortTtl();
        startBoth();
        order("1");

        network.cut();
        awaitLead(b);
        order("2");

        await().until(ofB::isEmpty);
        assertThat(sent()).containsExactly("b sends 1,2");
    }

    /** The limit of the cure: a writes back a group that b has sent meanwhile, and so revives its id. */
    @Test
    void aLeaderThatHangsInsideTheAggregatorBeyondItsLeaseCanLoseABatch() throws Exception {
        skipsRepeats = true;
        a.withShortTtl();
        b.withShortTtl();
        start(a, ofA, batch -> batch.completionSize(3));
        order("1");
        start(b, ofB, batch -> batch.completionSize(3));
        Path file = hangWhileAdding(ofA, "2");

        network.cut();
        await("b takes the order").until(() -> Files.notExists(file));
        order("3");
        awaitEntry("b confirms");
        workMayEnd.countDown();
        await("a writes its group").until(() -> !ofB.isEmpty());
        order("4");

        await().until(ofB::isEmpty);
        assertThat(sent()).containsExactly("b sends 1,2,3");
    }

    @Test
    void withTheCureABadOrderSetsItsWholeBatchAside() throws Exception {
        skipsRepeats = true;
        startBoth();

        order("1", "bad", "2", "3");

        await().untilAsserted(() -> assertThat(rejected()).containsExactly("1,bad"));
        await().until(ofA::isEmpty);
        assertThat(sent()).singleElement().asString().endsWith(" 2,3");
    }

    /** All members have the same instance id unless the application sets one. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void recoveryByInstanceHelpsOnlyIfEachMemberHasItsOwnId(boolean hasOwnIds) throws Exception {
        ofA.setRecoveryByInstance(true);
        ofB.setRecoveryByInstance(true);
        if (hasOwnIds) {
            ofA.setInstanceId("a");
            ofB.setInstanceId("b");
        }

        startFollowerAmidBatch();
        awaitScansOfFollower();
        endSlowBatch();

        assertThat(sent()).hasSize(hasOwnIds ? 1 : 2);
        assertFinding(hasOwnIds, FINDING);
    }

    private void startBoth() throws Exception {
        start(a, ofA, batch -> batch.completionSize(2));
        awaitLead(a);
        start(b, ofB, batch -> batch.completionSize(2));
    }

    private void startFollowerAmidBatch() throws Exception {
        start(a, ofA, batch -> batch.completionSize(2));
        order("1", "0");
        awaitEntry("a hangs");
        start(b, ofB, batch -> batch.completionSize(2));
    }

    private void endSlowBatch() {
        workMayEnd.countDown();
        awaitEntry("a confirms");
    }
}
