// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.model.Exhaustion;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.model.VirtualTime;
import io.camelredlock.core.simulation.Figures.Figure;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** The faults among the {@link Extra}s: each kind at random moments of its own, beside those of {@link Faults}. */
final class ExtraFaults {

    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

    private final Set<Extra> extras;
    private final SplittableRandom random;
    private final VirtualTime time;
    private final Figures figures;
    private final List<SimulatedClient> clients;
    private final List<ModelServer> misled;
    private final long ttlMillis;
    private boolean over;

    /** {@code clients} is the changing list of live processes. */
    ExtraFaults(SimulatedClient.World world, SplittableRandom random, List<SimulatedClient> clients, Duration ttl) {
        this.extras = world.extras();
        this.random = random;
        this.time = world.time();
        this.figures = world.figures();
        this.clients = clients;
        this.ttlMillis = ttl.toMillis();
        List<ModelServer> servers = world.servers();
        int most = (servers.size() - 1) / 2;
        int first = random.nextInt(servers.size() - most + 1);
        this.misled = servers.subList(first, first + (most == 0 ? 0 : 1 + random.nextInt(most)));
    }

    /** A minority of the nodes, whose clocks and counters may be wrong. */
    List<ModelServer> misled() {
        return misled;
    }

    /** {@code clocksStep}: whether the clocks of the other nodes differ, too. */
    void begin(boolean clocksStep) {
        if (extras.contains(Extra.WRONG_CLOCK)) {
            misled.forEach(server -> setWrong(server, clocksStep));
        }
        repeat(Extra.GARBAGE_COUNTER, 4_000, () -> misled.forEach(this::garble));
        repeat(Extra.LATE_COMMANDS, 3_000, () -> withSomebody(this::replaceConnections));
        repeat(Extra.NO_THREADS, 8_000, () -> withSomebody(this::takeThreads));
        repeat(Extra.ONE_ERROR, 4_000, () -> withSomebody(this::failOnce));
    }

    /** Ends all faults. */
    void end() {
        over = true;
        clients.forEach(client -> client.exhaustion().set(Exhaustion.Kind.NOTHING));
    }

    private void repeat(Extra extra, int withinMillis, Runnable fault) {
        if (extras.contains(extra) && !over) {
            time.schedule(
                    () -> {
                        if (!over) {
                            fault.run();
                            repeat(extra, withinMillis, fault);
                        }
                    },
                    within(withinMillis));
        }
    }

    private long within(int millis) {
        return (1 + random.nextInt(millis * 1000)) * 1000L;
    }

    private void withSomebody(Consumer<SimulatedClient> fault) {
        if (!clients.isEmpty()) {
            fault.accept(clients.get(random.nextInt(clients.size())));
        }
    }

    /** A node that is days behind has no vote. If the others step as well, no two clocks might agree. */
    private void setWrong(ModelServer server, boolean onlyAhead) {
        long millis = switch (random.nextInt(4)) {
            case 0 -> 2 * DAY_MILLIS;
            case 1 -> DAY_MILLIS / 2;
            case 2 -> Duration.ofMinutes(1).toMillis();
            default -> ttlMillis / 2;
        };
        server.stepClock(Duration.ofMillis(onlyAhead || random.nextBoolean() ? millis : -millis));
        figures.count(Figure.NODE_CLOCK_WRONG);
    }

    private void garble(ModelServer server) {
        server.setCounter(
                LockUser.LOCK, random.nextBoolean() ? 1L << 53 : (server.nowMillis() + 2 * DAY_MILLIS) * 1024);
        figures.count(Figure.COUNTER_GARBLED);
    }

    /** Repairs the counters, as an operator would. */
    void repairCounters() {
        if (extras.contains(Extra.GARBAGE_COUNTER)) {
            misled.forEach(server -> server.setCounter(LockUser.LOCK, 0));
        }
    }

    /** Stalls one or all connections of a process, and then replaces them. */
    private void replaceConnections(SimulatedClient client) {
        List<ModelNode> links = client.links();
        List<ModelNode> slow = random.nextBoolean() ? links : List.of(links.get(random.nextInt(links.size())));
        int longest = (int) (random.nextBoolean() ? ttlMillis : 3 * ttlMillis);
        slow.forEach(link -> link.delay(() -> within(longest)));
        figures.count(Figure.CONNECTIONS_REPLACED);
        time.schedule(() -> slow.forEach(link -> replace(client, link)), within(400));
    }

    private void replace(SimulatedClient client, ModelNode link) {
        link.down(true);
        link.forgetOrder();
        link.delay(client::shortDelay);
        time.schedule(() -> link.down(false), within(20));
    }

    private void takeThreads(SimulatedClient client) {
        Exhaustion.Kind[] kinds = {
            Exhaustion.Kind.THREADS_WITH_ERROR, Exhaustion.Kind.THREADS_WITH_EXCEPTION, Exhaustion.Kind.THREADS_REFUSED
        };
        client.exhaustion().set(kinds[random.nextInt(kinds.length)]);
        figures.count(Figure.NO_THREADS);
        time.schedule(() -> client.exhaustion().set(Exhaustion.Kind.NOTHING), within((int) (3 * ttlMillis)));
    }

    private void failOnce(SimulatedClient client) {
        client.exhaustion().set(random.nextBoolean() ? Exhaustion.Kind.ONE_TIMER : Exhaustion.Kind.ONE_NUMBER);
        figures.count(Figure.ONE_ERROR);
    }
}
