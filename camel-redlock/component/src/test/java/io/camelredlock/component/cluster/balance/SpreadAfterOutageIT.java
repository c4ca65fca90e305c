// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.balance;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three members with default options come back from a long outage one by one. */
@Tag("slow")
@Tag("scenario")
@Execution(ExecutionMode.CONCURRENT)
final class SpreadAfterOutageIT {

    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final int SHARE = 4;
    private static final int ROUTES = SHARE * NAMES.size();

    private final RedisNodes nodes = RedisNodes.start(1);
    private final RedisNode node = nodes.get(0);
    private final List<TestMember> members = new ArrayList<>();
    private final List<FaultProxy> links = new ArrayList<>();
    private final Journal starts = new Journal();

    @AfterEach
    void stop() {
        members.forEach(TestMember::close);
        nodes.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eachTakesItsShareAndEachRouteStartsOnce(boolean losesData) throws Exception {
        for (String name : NAMES) {
            start(name);
        }
        await().until(() -> members.stream().allMatch(member -> load(member) == SHARE));

        links.forEach(FaultProxy::cut);
        await().during(Duration.ofSeconds(12)).until(() -> members.stream().allMatch(member -> load(member) == 0));
        assertThat(members).noneMatch(member -> member.service.redlock().hasQuorum());
        if (losesData) {
            node.kill();
            node.restartEmpty();
        }
        starts.clear();
        links.get(0).heal();
        await().during(Duration.ofSeconds(1)).until(members.get(0).service.redlock()::hasQuorum);
        links.forEach(FaultProxy::heal);

        await().atMost(PATIENCE.multipliedBy(2)).until(() -> starts.entries().size() >= ROUTES);
        assertThat(NAMES).extracting(starts::count).containsOnly((long) SHARE);
    }

    private void start(String name) throws Exception {
        FaultProxy link = node.newProxy();
        links.add(link);
        TestMember member = TestMember.of(link.address(), name);
        members.add(member);
        member.service.setBalance(true);
        member.service.setClusterId("shop"); // each member has an address of its own for the node
        member.route(TestRoutes.of(r -> IntStream.range(0, ROUTES)
                        .forEach(job -> r.from("master:job" + job + ":timer:job" + job + "?delay=0&repeatCount=1")
                                .process(starts.step(name)))))
                .start();
    }

    private static long load(TestMember member) {
        return member.service.getNamespaces().stream()
                .filter(member.service::isLeader)
                .count();
    }
}
