// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.pause;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.integration.Pause;
import io.camelredlock.core.model.BlockingCall;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.services.Pauses;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Seeded histories of simultaneous orders, skewed clocks, broken links and nodes that forget, in virtual time. */
@Tag("thorough")
final class PauseHistoriesTest {

    private static final List<String> NAMES = List.of("orders", "report");
    private static final Duration TTL = Duration.ofSeconds(3);

    static IntStream seeds() {
        return IntStream.range(0, Boolean.getBoolean("redlock.long") ? 1_000 : 30);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void allMembersAgreeInTheEndAndAtMostOneLeads(int seed) {
        History history = new History(seed);

        IntStream.range(0, 60).forEach(step -> history.step());
        history.heal();

        Pauses newcomer = history.join().redlock().pauses();
        history.cluster.await(newcomer.refresh(TTL));
        assertThat(history.members)
                .extracting(member -> member.redlock().pauses().all())
                .containsOnly(newcomer.all());

        history.cluster.await(history.order(pauses -> pauses.pause("orders", "the last order", "ann", null)));
        history.heal();
        assertThat(history.leaders()).isZero();
        assertThat(newcomer.of("orders").map(Pause::reason)).contains("the last order");

        history.cluster.await(history.order(pauses -> pauses.resume("orders")));
        history.heal();
        assertThat(history.leaders()).isOne();
    }

    private static final class History {

        private final Random random;
        private final ModelCluster cluster;
        private final List<Member> members = new ArrayList<>();
        private final List<LeaderElection> elections = new ArrayList<>();
        private final List<CompletableFuture<?>> orders = new ArrayList<>();

        History(int seed) {
            random = new Random(seed);
            cluster = new ModelCluster(1 + seed % 3 * 2);
            cluster.servers().forEach(ModelServer::save);
            cluster.time().afterEach(() -> assertThat(leaders()).isLessThan(2));
            IntStream.range(0, 3).forEach(each -> join());
        }

        /** Adds a member that competes for a namespace unless that is paused. Equal clocks give equal versions. */
        Member join() {
            Member member = cluster.member("member-" + members.size(), Duration.ofMinutes(random.nextInt(-1, 2)));
            member.links().forEach(link -> link.delay(() -> random.nextLong(100_000, 1_000_000)));
            LeaderElection election = member.redlock().election("orders", new ElectionListener() {});
            Pauses pauses = member.redlock().pauses();
            pauses.start(() -> {
                if (pauses.of("orders").isPresent()) {
                    election.disable(CompletableFuture.completedStage(null));
                } else {
                    election.enable();
                }
            });
            election.start();
            members.add(member);
            elections.add(election);
            return member;
        }

        void step() {
            String name = any(NAMES);
            String reason = "order " + orders.size();
            switch (random.nextInt(10)) {
                case 0, 1 -> orders.add(order(pauses -> pauses.pause(name, reason, "ann", null)));
                case 2, 3 -> orders.add(order(pauses -> pauses.resume(name)));
                case 4 -> any(any(members).links()).down(random.nextInt(3) == 0);
                case 5 -> any(any(members).links()).loseReplies(random.nextInt(3) == 0);
                case 6 ->
                    any(List.<Consumer<ModelServer>>of(ModelServer::flush, ModelServer::save, ModelServer::rewind))
                            .accept(any(cluster.servers()));
                default -> cluster.pass(Duration.ofMillis(1L << random.nextInt(13)));
            }
        }

        <T> CompletableFuture<T> order(Function<Pauses, T> order) {
            Pauses pauses = any(members).redlock().pauses();
            return BlockingCall.begin(cluster.time(), () -> order.apply(pauses));
        }

        void heal() {
            members.stream().flatMap(member -> member.links().stream()).forEach(link -> {
                link.loseReplies(false);
                link.down(false);
            });
            cluster.pass(TTL.multipliedBy(3));
            assertThat(orders).allMatch(CompletableFuture::isDone);
        }

        long leaders() {
            return elections.stream().filter(LeaderElection::isLeader).count();
        }

        private <T> T any(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }
    }
}
