// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.repository;

import static io.camelredlock.core.harness.Samples.LONG;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.lock.repository.OrderWorkload.Event;
import io.camelredlock.testkit.RedisNodes;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the {@link OrderWorkload} with 300 orders and 2 kills on one server. {@code -Dredlock.long=true} runs 10,000
 * orders and 10 kills on every topology, and on the logic of Camel's own Redis repository.
 */
@Tag("slow")
@Tag("scenario")
@Tag("alone")
final class KilledConsumersIT {

    private static final int ORDERS = LONG ? 10_000 : 300;
    private static final int KILLS = LONG ? 10 : 2;

    @TempDir
    private Path folder;

    static Stream<Named<RedisNodes.Builder>> topologies() {
        return Stream.of(
                        Named.of("one server", RedisNodes.builder().nodes(1)),
                        Named.of("three nodes", RedisNodes.builder().nodes(3)),
                        Named.of("Sentinel", RedisNodes.builder().sentinel()),
                        Named.of("Cluster", RedisNodes.builder().cluster()))
                .limit(LONG ? 4 : 1);
    }

    @ParameterizedTest
    @MethodSource("topologies")
    void losesNoOrderAndRepeatsOneOnlyAfterAKill(RedisNodes.Builder topology) throws Exception {
        OrderWorkload workload = run(topology, RedlockIdempotentRepository.class);

        assertThat(workload.lost()).as("lost orders").isEmpty();
        assertThat(workload.repeated("ends"))
                .as("orders whose member was killed after the effect")
                .hasSizeGreaterThanOrEqualTo(KILLS / 2);
        List<List<Event>> restarted = workload.repeated("begins");
        assertThat(restarted).hasSizeGreaterThanOrEqualTo(KILLS).allSatisfy(KilledConsumersIT::eachRepeatFollowsAKill);
        assertThat(restarted.stream()
                        .flatMap(runs -> runs.stream().limit(runs.size() - 1L))
                        .collect(groupingBy(Event::member, counting()))
                        .values())
                .as("a kill repeats at most one order for each consumer")
                .allMatch(repeats -> repeats <= OrderConsumerJvm.CONSUMERS);
    }

    @Test
    @EnabledIfSystemProperty(named = "redlock.long", matches = "true", disabledReason = "a comparison for the manual")
    void theLogicOfCamelsRedisRepositoryLosesInterruptedOrders() throws Exception {
        OrderWorkload workload = run(RedisNodes.builder().nodes(1), RedisSetRepository.class);

        assertThat(workload.lost()).hasSizeGreaterThanOrEqualTo(KILLS / 2);
    }

    private static void eachRepeatFollowsAKill(List<Event> runs) {
        for (int i = 1; i < runs.size(); i++) {
            Event previous = runs.get(i - 1);
            assertThat(runs.get(i).nanos())
                    .as("the start of a repeat")
                    .isGreaterThan(previous.member().killedAt());
            assertThat(runs.get(i).token()).as("the fencing token of a repeat").isGreaterThan(previous.token());
        }
    }

    private OrderWorkload run(RedisNodes.Builder topology, Class<?> repository) throws Exception {
        try (RedisNodes nodes = topology.start();
                OrderQueue queue = new OrderQueue()) {
            OrderWorkload workload = new OrderWorkload(queue, nodes.addresses(), repository, folder);
            workload.run(ORDERS, KILLS);
            assertThat(workload.messages()).isEqualTo(ORDERS + ORDERS / 5);
            System.out.printf(
                    "%s on %s: %d orders, %d kills, %d lost, %d started again, %d had their effect again%n",
                    repository.getSimpleName(),
                    nodes,
                    ORDERS,
                    KILLS,
                    workload.lost().size(),
                    workload.repeated("begins").size(),
                    workload.repeated("ends").size());
            return workload;
        }
    }
}
