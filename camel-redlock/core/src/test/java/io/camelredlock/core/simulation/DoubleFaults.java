// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.simulation.Figures.Figure;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Aims two faults at the same nodes. One process sees at most the first and is cut off until after the second. The
 * other processes pause at the second, so that a holder keeps its lease without noticing.
 */
final class DoubleFaults {

    private static final long MILLI = 1_000_000;

    private final SimulatedClient.World world;
    private final SplittableRandom random;
    private final List<SimulatedClient> clients;
    private final Faults faults;
    private final @Nullable ClockSteps steps;
    private final long windowNanos;
    private boolean over;

    /** {@code clients} is the changing list of live processes. {@code steps} is null if no clock may step. */
    DoubleFaults(
            SimulatedClient.World world,
            List<SimulatedClient> clients,
            Faults faults,
            @Nullable ClockSteps steps,
            Duration window) {
        this.world = world;
        this.random = world.random();
        this.clients = clients;
        this.faults = faults;
        this.steps = steps;
        this.windowNanos = window.toNanos();
    }

    void begin() {
        after(random.nextLong(windowNanos), this::strike);
    }

    void end() {
        over = true;
    }

    private void strike() {
        if (clients.isEmpty()) {
            begin();
            return;
        }
        world.figures().count(Figure.DOUBLE_FAULT);
        SimulatedClient observer = clients.get(random.nextInt(clients.size()));
        int chosen = random.nextBoolean() ? -1 : random.nextInt();
        List<ModelNode> links = IntStream.range(0, world.servers().size())
                .filter(node -> (chosen >> node & 1) == 1)
                .mapToObj(observer.links()::get)
                .toList();
        switch (random.nextInt(steps == null ? 2 : 4)) {
            case 0 -> twoFaults(observer, links, this::flush, this::flush);
            case 1 -> twoFaults(observer, links, faults::data, faults::data);
            case 2 -> lossAndStep(observer, links, Objects.requireNonNull(steps));
            default -> backAndForward(observer, links, Objects.requireNonNull(steps));
        }
    }

    private void flush(ModelServer server) {
        world.figures().count(Figure.NODE_FLUSHED);
        server.flush();
    }

    private void twoFaults(
            SimulatedClient observer,
            List<ModelNode> links,
            Consumer<ModelServer> first,
            Consumer<ModelServer> second) {
        hit(links, first);
        links.forEach(ModelNode::check);
        after(random.nextLong(MILLI), () -> cut(links, true));
        after(MILLI + random.nextLong(2 * windowNanos), () -> finish(observer, links, second));
    }

    /** The step makes the new marker look old. It comes so soon that the observer has no gap in its samples. */
    private void lossAndStep(SimulatedClient observer, List<ModelNode> links, ClockSteps clocks) {
        cut(links, true);
        hit(links, this::flush);
        clients.forEach(client -> client.links().forEach(ModelNode::check));
        long millis = clocks.drawMillis();
        after(random.nextLong(100 * MILLI), () -> finish(observer, links, server -> clocks.step(server, millis)));
    }

    /** The observer's samples before and after the gap agree, but keys that were set meanwhile have expired early. */
    private void backAndForward(SimulatedClient observer, List<ModelNode> links, ClockSteps clocks) {
        cut(links, true);
        long millis = clocks.drawMillis();
        hit(links, server -> clocks.step(server, -millis));
        long gap = clocks.spacingNanos() + random.nextLong(windowNanos);
        after(gap, () -> finish(observer, links, server -> clocks.step(server, millis)));
    }

    private void finish(SimulatedClient observer, List<ModelNode> links, Consumer<ModelServer> fault) {
        for (SimulatedClient client : clients) {
            if (!client.equals(observer)) {
                client.pause(Duration.ofNanos(random.nextLong(windowNanos)));
            }
        }
        hit(links, fault);
        after(random.nextLong(100 * MILLI), () -> {
            cut(links, false);
            begin();
        });
    }

    private static void hit(List<ModelNode> links, Consumer<ModelServer> fault) {
        links.forEach(link -> fault.accept(link.server()));
    }

    private static void cut(List<ModelNode> links, boolean isDown) {
        links.forEach(link -> link.down(isDown));
    }

    private void after(long nanos, Runnable event) {
        world.time()
                .schedule(
                        () -> {
                            if (!over) {
                                event.run();
                            }
                        },
                        nanos);
    }
}
