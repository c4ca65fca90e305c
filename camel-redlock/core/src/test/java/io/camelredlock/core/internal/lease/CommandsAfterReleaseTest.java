// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.internal.round.NodeTrust;
import io.camelredlock.core.model.ClientClock;
import io.camelredlock.core.model.ForwardingNode;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Environment;
import io.camelredlock.core.spi.Node;
import io.camelredlock.core.spi.Ticker;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Another thread ends a lease at each clock reading of a heal or extension. A node cannot recognize a late heal, so the
 * engine must send nothing afterwards that creates or extends a key.
 */
@Tag("thorough")
class CommandsAfterReleaseTest {

    private static final Duration TTL = Duration.ofSeconds(3);
    private static final int MOMENTS = 1_600;

    /** A lease that is healed while another thread ends it at one moment. */
    private static final class Scene {

        private final ModelCluster cluster = new ModelCluster(3);
        private final Random random;
        private final List<RecordingNode> nodes = new ArrayList<>();
        private final Redlock redlock;
        private int readingsLeft = Integer.MAX_VALUE;
        private Runnable otherThreads = () -> {};

        Scene(int moment) {
            random = new Random(moment);
            ClientClock clock = new ClientClock(cluster.time(), 1);
            cluster.servers().forEach(server -> {
                ModelNode link = new ModelNode(cluster.time(), clock, server);
                link.delay(() -> 100_000 + random.nextInt(400_000));
                link.checkEvery(TTL.dividedBy(4));
                nodes.add(new RecordingNode(link));
            });
            RedlockOptions options = RedlockOptions.builder().ttl(TTL).build();
            Environment environment =
                    new Environment(new Watched(clock), clock, Runnable::run, new Random(moment), () -> {});
            redlock = new Redlock(nodes, options, environment);
        }

        /**
         * Lets a node lose the keys and be healed. At the chosen clock reading, another thread ends the lease and
         * replies arrive.
         */
        void play(int reading, Consumer<Lease> before, Consumer<Lease> during) {
            Lease lease = cluster.await(
                            redlock.acquireAsync(redlock.request("orders").autoExtend(true)))
                    .orElseThrow();
            cluster.pass(Duration.ofMillis(200));
            cluster.servers().get(2).forget();
            otherThreads = () -> {
                during.accept(lease);
                cluster.pass(Duration.ofMillis(2));
            };
            readingsLeft = reading;
            lease.extendAsync(TTL);
            before.accept(lease);
            cluster.pass(Duration.ofMillis(300));
        }

        boolean isOver() {
            return readingsLeft <= 0;
        }

        /** The commands after the end that could create or extend a key. */
        List<Verb> strays() {
            return nodes.stream().flatMap(node -> node.strays.stream()).toList();
        }

        void ended() {
            nodes.forEach(node -> node.ended = true);
        }

        /** Runs the other thread's part in the midst of a step of the engine, at one reading of the clock. */
        private final class Watched implements Ticker {
            private final ClientClock clock;

            Watched(ClientClock clock) {
                this.clock = clock;
            }

            @Override
            public long nanos() {
                if (--readingsLeft == 0) {
                    otherThreads.run();
                }
                return clock.nanos();
            }

            @Override
            public long wallMillis() {
                return clock.wallMillis();
            }
        }
    }

    /** Records the commands that follow the end of the lease. */
    private static final class RecordingNode implements ForwardingNode {
        private final ModelNode link;
        private final List<Verb> strays = new ArrayList<>();
        private boolean ended;

        RecordingNode(ModelNode link) {
            this.link = link;
        }

        @Override
        public Node link() {
            return link;
        }

        @Override
        public Optional<Answer> submit(Call call) {
            Verb verb = call.command().verb();
            ended |= verb == Verb.RELEASE;
            if (ended && NodeTrust.reliesOnKeptGrants(verb) && verb != Verb.VERIFY) {
                strays.add(verb);
            }
            return link.submit(call);
        }
    }

    @Test
    void nothingIsSentAfterARelease() {
        int heals = 0;
        for (int moment = 1; moment < MOMENTS; moment++) {
            Scene scene = new Scene(moment);

            scene.play(1 + moment / 20, lease -> {}, Lease::releaseAsync);

            assertThat(scene.strays())
                    .as("behind the release, moment %d", moment)
                    .isEmpty();
            if (scene.isOver()) {
                assertThat(scene.cluster.holders("orders"))
                        .as("moment %d", moment)
                        .isZero();
            }
            heals += (int) scene.cluster.servers().get(2).count(Verb.HEAL);
        }
        assertThat(heals).as("leases that were healed meanwhile").isPositive();
    }

    @Test
    void nothingIsSentAfterAHandover() {
        int given = 0;
        for (int moment = 1; moment < MOMENTS; moment++) {
            Scene scene = new Scene(moment);
            CompletableFuture<String> handover = new CompletableFuture<>();

            Consumer<Lease> give = lease -> lease.handoverAsync(TTL).thenAccept(text -> {
                scene.ended();
                handover.complete(text);
            });
            scene.play(1 + moment / 20, give, lease -> {});

            assertThat(scene.strays())
                    .as("behind the hand-over, moment %d", moment)
                    .isEmpty();
            given += handover.isDone() ? 1 : 0;
        }
        assertThat(given).as("hand-overs").isPositive();
    }
}
