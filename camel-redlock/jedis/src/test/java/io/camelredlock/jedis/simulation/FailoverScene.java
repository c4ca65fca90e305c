// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.OrderlyStop;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.RedlockOptionsBuilder;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.TakeoverCause;
import io.camelredlock.core.integration.LeaseWatch;
import io.camelredlock.core.internal.lease.HeldLease;
import io.camelredlock.core.model.ClientClock;
import io.camelredlock.core.model.ModelGroup;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.model.Routes;
import io.camelredlock.core.model.VirtualTime;
import io.camelredlock.core.simulation.Figures;
import io.camelredlock.core.simulation.Holding;
import io.camelredlock.core.simulation.Referee;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Environment;
import io.camelredlock.core.spi.Metrics;
import io.camelredlock.core.spi.Token;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.internal.topology.ShippedRoutes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replicated nodes and members that want one lock or leadership, under the simulation's referee. A test directs the
 * faults.
 */
final class FailoverScene {

    static final Duration MAX_TTL = Duration.ofSeconds(4);

    static final Resource LEADERSHIP = Resource.leadership("boss");

    private final VirtualTime time = new VirtualTime();
    private final SplittableRandom random = new SplittableRandom(1);
    private final Referee referee = new Referee(time, new Figures(), true, false, MAX_TTL.toNanos());
    private final List<ModelGroup> groups;
    private final Routes routes;
    private int members;
    private long ownCalls;

    FailoverScene(ModelGroup.Kind kind, int nodes) {
        this(kind, nodes, new ShippedRoutes());
    }

    FailoverScene(ModelGroup.Kind kind, int nodes, Routes routes) {
        this.routes = routes;
        groups =
                IntStream.range(0, nodes).mapToObj(node -> newGroup(kind, node)).toList();
        time.afterEach(referee::look);
    }

    private ModelGroup newGroup(ModelGroup.Kind kind, int node) {
        ModelServer server = new ModelServer(time, "node-" + node, routes.newData());
        server.longest(MAX_TTL);
        return new ModelGroup(time, kind, server);
    }

    ModelGroup group(int node) {
        return groups.get(node);
    }

    /** The master of the first node. */
    ModelServer server() {
        return group(0).master().server();
    }

    /** Promotes the standby and tells all witnesses. The old master stays writable. */
    void failOver(int node) {
        List<ModelGroup> onShard = List.of(group(node));
        onShard.forEach(ModelGroup::failOver);
        onShard.forEach(ModelGroup::converge);
    }

    /** Makes a call in the roll for a member that only the test knows. An empty text writes no line. */
    Answer callAs(String name, String text, long top) {
        List<Token> words = Stream.of(server().check().incarnation().marker(), name, text)
                .map(Token::new)
                .toList();
        List<Resource> roll = List.of(new Resource(Resource.Space.MEMBERS, "roll"));
        return server().execute(new Command(Verb.ROLL, roll, words, 0, List.of(++ownCalls, top, 0L, 0L), ""));
    }

    /** The lines of the master's roll. */
    List<String> lines() {
        return callAs("reader", "", 0).members().stream()
                .map(Answer.Member::id)
                .filter(entry -> entry.contains(" "))
                .toList();
    }

    /** Lets time pass, and fails if the referee saw a violation. */
    void pass(long millis) {
        time.pass(Duration.ofMillis(millis));
        assertThat(referee.violations().stream().limit(1)).isEmpty();
    }

    /** A member in {@code guarded}, whose takeover waits no roll call replaces. */
    Contender join() {
        return join(Takeover.GUARDED);
    }

    Contender join(RedlockOptionsBuilder options) {
        return new Contender(options, true);
    }

    Contender join(Takeover takeover) {
        return join(RedlockOptions.builder().ttl(MAX_TTL).maxTtl(MAX_TTL).takeover(takeover));
    }

    /** A member in {@code guarded} that cannot read the notes of the others. The test writes its note. */
    Contender joinWithoutComparingModes() {
        return new Contender(
                RedlockOptions.builder().ttl(MAX_TTL).maxTtl(MAX_TTL).takeover(Takeover.GUARDED), false);
    }

    /** A new member that holds the lock. */
    Contender holder() {
        return holder("lock");
    }

    Contender holder(String... names) {
        Contender holder = join().acquire(MAX_TTL, false, names);
        pass(100);
        assertThat(holder.holds()).isTrue();
        return holder;
    }

    /** A new member that waits for the lock. */
    Contender waiter() {
        return join().acquire(MAX_TTL);
    }

    private record Term(LeaderElection election, long token) implements Holding {

        @Override
        public Map<Resource, Long> tokens() {
            return Map.of(LEADERSHIP, token);
        }

        @Override
        public boolean isValid() {
            return election.fencingToken().orElse(0) == token;
        }

        @Override
        public Duration remaining() {
            return isValid() ? election.remaining() : Duration.ZERO;
        }
    }

    /** One member. It extends its lease for as long as it can. */
    final class Contender {
        private final ClientClock clock = new ClientClock(time, 1);
        private final List<ModelNode> links = new ArrayList<>();
        private final List<String> heardOf = new ArrayList<>();
        private final String name = "m" + ++members;
        private final Redlock redlock;
        private final LeaderElection election;
        private @Nullable Lease lease;

        private Contender(RedlockOptionsBuilder builder, boolean comparesModes) {
            RedlockOptions options = builder.memberId(name).build();
            for (ModelGroup group : groups) {
                ModelNode link = new ModelNode(time, clock, group.master().server());
                link.sendAs(options.takeover());
                link.checkEvery(MAX_TTL.dividedBy(4));
                if (options.takeover() == Takeover.ROLL_CALL) {
                    link.checkNewData();
                }

                links.add(link);
            }
            if (comparesModes) {
                routes.compareModes(group(0), links.get(0), clock, options);
            }
            routes.follow(groups, links, clock, options);
            links.forEach(routes::checkEvictions);
            redlock = new Redlock(
                    links, options, new Environment(clock, clock, Runnable::run, random, () -> {}, Metrics.NONE));
            election = redlock.election(LEADERSHIP.name(), new ElectionListener() {
                @Override
                public void gained(LeaderElection won) {
                    referee.granted(new Term(won, term()), clock, name);
                }

                @Override
                public void leaderChanged(LeaderElection observed, Optional<String> leader) {
                    leader.ifPresent(heardOf::add);
                }
            });
        }

        Contender compete() {
            election.start();
            return this;
        }

        /** The fencing token of its term; 0 if it does not lead. */
        long term() {
            return election.fencingToken().orElse(0);
        }

        LeaderElection election() {
            return election;
        }

        /** The leaders that its listener has been told of. */
        List<String> heardOf() {
            return heardOf;
        }

        Redlock engine() {
            return redlock;
        }

        /** Asks the Sentinels or probes the address now. */
        void checkMaster() {
            link(0).route().checkSoon();
        }

        Contender acquire(Duration ttl) {
            return acquire(ttl, false, "lock");
        }

        /** Takes the lock for work that pauses in doubt, and that claims the lock after a loss. */
        Contender work() {
            return acquire(redlock.options().ttl(), true, "lock");
        }

        /** Takes the lock as the second caller of a streak, which gets the key of the first (S-A8). */
        Contender getPassedKey() {
            LeaseRequest request = redlock.request("lock");
            CompletableFuture<Optional<Lease>> earlier = redlock.acquireAsync(request);
            pass(10);
            CompletableFuture<Optional<Lease>> first = redlock.acquireAsync(request);
            acquire(redlock.options().ttl());
            pass(10);
            earlier.resultNow().orElseThrow().releaseAsync();
            while (!first.isDone()) {
                time.pass(Duration.ofNanos(100_000));
            }
            pass(1);
            HeldLease giver = (HeldLease) first.resultNow().orElseThrow();
            giver.releaseAsync();
            pass(1);
            assertThat(((HeldLease) lease()).state().tokens())
                    .isEqualTo(giver.state().tokens());
            return this;
        }

        private Contender acquire(Duration ttl, boolean canPause, String... names) {
            LeaseRequest request = redlock.request(names)
                    .ttl(ttl)
                    .timeout(LeaseRequest.FOREVER)
                    .autoExtend(true);
            CompletionStage<Optional<Lease>> attempt = redlock.acquireAsync(request);
            attempt.thenAccept(granted -> {
                lease = granted.orElseThrow();
                Holding holding = Holding.of(lease);
                referee.granted(holding, clock, name);
                if (canPause) {
                    redlock.threadLocks().keepOthersOut(lease);
                    referee.allowDoubt(holding, Duration.ofSeconds(30));
                }
            });
            return this;
        }

        Lease lease() {
            return Objects.requireNonNull(lease);
        }

        boolean holds() {
            return lease != null && LeaseWatch.of(lease).isValid();
        }

        boolean isInDoubt() {
            return LeaseWatch.of(lease()).isInDoubt();
        }

        boolean isAdmitted() {
            return redlock.takeoverDelay()
                    .filter(wait -> wait.cause() == TakeoverCause.ROLL_CALL)
                    .isEmpty();
        }

        /** Gives up its lease and its leadership, and closes its engine. That takes a moment. */
        void stop() {
            clock.receive(() -> {
                Optional.ofNullable(lease).ifPresent(Lease::releaseAsync);
                election.stop(CompletableFuture.completedFuture(null));
                OrderlyStop.begin(redlock);
            });
            pass(200);
            kill();
        }

        /** Ends the process without a release. */
        void kill() {
            clock.kill();
            links.forEach(ModelNode::leave);
        }

        void pause(long millis) {
            clock.pause(Duration.ofMillis(millis));
        }

        ModelNode link(int node) {
            return links.get(node);
        }

        /** From now on it hears only from these witnesses of the first node. */
        Contender hearsOnly(Integer... witnesses) {
            link(0).route().delayAnswers(witness -> List.of(witnesses).contains(witness) ? 0 : -1);
            return this;
        }
    }
}
