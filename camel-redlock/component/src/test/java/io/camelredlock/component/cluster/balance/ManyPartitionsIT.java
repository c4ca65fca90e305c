// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.balance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockLeadershipPolicy;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.fixture.TwoMembers;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The service looks at each route a fixed number of times, however many namespaces there are. */
@Tag("slow")
@Tag("lengthy")
final class ManyPartitionsIT extends TwoMembers {

    private static final int PARTITIONS = 200;

    private final AtomicInteger looks = new AtomicInteger();

    @Test
    void aStartAMoveAndAStopGrowLinearly() throws Exception {
        start(a);
        await().until(() -> led(a) == PARTITIONS);
        start(b);
        await().until(() -> led(b) == PARTITIONS / 2);
        a.close();

        assertThat(looks.get()).isBetween(PARTITIONS, PARTITIONS * PARTITIONS / 4);
    }

    private void start(TestMember member) throws Exception {
        member.service.setBalance(true);
        member.addService();
        for (int number = 0; number < PARTITIONS; number++) {
            String namespace = "part-" + number;
            RedlockLeadershipPolicy counting = new RedlockLeadershipPolicy() {
                @Override
                public String getNamespace() {
                    looks.incrementAndGet();
                    return namespace;
                }
            };
            counting.setNamespace(namespace);
            member.view(namespace);
            member.route(TestRoutes.of(
                    r -> r.from("direct:" + namespace).routePolicy(counting).stop()));
        }
        member.start();
    }

    private static long led(TestMember member) {
        return member.service.getNamespaces().stream()
                .filter(member.service::isLeader)
                .count();
    }
}
