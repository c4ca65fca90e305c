// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.fitness;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * The plain case of {@code resignWhenFailing}, which is quick enough for every build. {@code FailingLeaderIT} has the
 * others.
 */
final class FailingSourceIT extends WatchedMembers {

    @Test
    void theRouteMovesToTheMemberThatReachesItsDatabase() throws Exception {
        a.service.setResignWhenFailing(2_000);
        startPolling(a);
        awaitEntry("a");
        startPolling(b);

        databaseOfA.refuse();

        awaitEntry("b");
        assertThat(resignations("failing")).isOne();
    }
}
