// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.clients.ClientProcess;
import io.camelredlock.benchmarks.clients.Contestant;
import io.camelredlock.benchmarks.clients.Lap;
import io.camelredlock.benchmarks.clients.Race;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** One contestant and its laps. Contestants take turns, so that other work on the machine slows all of them alike. */
final class Runner {

    private static final int WARM_UP_LAPS = 2;

    private final String name;
    private final Supplier<Lap> race;
    private final List<Lap> laps = new ArrayList<>();
    private double nodeMicros;

    Runner(String name, Supplier<Lap> race) {
        this.name = name;
        this.race = race;
    }

    /** Runners for contestants in this JVM. */
    static List<Runner> of(List<Contestant> contestants, int callers, Duration lap) {
        return contestants.stream()
                .map(each -> new Runner(each.name(), () -> Race.run(each, callers, lap)))
                .toList();
    }

    /** Runners for clients in processes of their own. */
    static List<Runner> ofProcesses(List<ClientProcess> clients, int callers, Duration lap) {
        return clients.stream()
                .map(client -> new Runner(client.name(), () -> client.race(callers, lap)))
                .toList();
    }

    /** Returns one row per runner. The ratios compare each lap with the same lap of the first runner. */
    static List<Row> compete(RedisNodes nodes, List<Runner> runners, int laps) {
        for (int i = 0; i < WARM_UP_LAPS; i++) {
            runners.forEach(Runner::warmUp);
        }
        for (int i = 0; i < laps; i++) {
            runners.forEach(runner -> runner.lap(nodes));
        }
        return runners.stream()
                .map(runner -> runner.row(runners.get(0)).with("nodes", nodes.size()))
                .toList();
    }

    private Lap warmUp() {
        return race.get();
    }

    private void lap(RedisNodes nodes) {
        Usage before = Usage.now(nodes);
        laps.add(race.get());
        nodeMicros += Usage.now(nodes).nodeMicros() - before.nodeMicros();
    }

    private Row row(Runner base) {
        return new Row()
                .with("client", name)
                .with("pairsPerSecond", median(figures(Lap::pairsPerSecond)))
                .with("pairUs", median(figures(Lap::pairMicros)))
                .with("clientCpuUs", median(figures(lap -> lap.cpuMicros() / lap.pairs())))
                .with("nodesCpuUs", nodeMicros / figures(Lap::pairs).sum())
                .with("timesLatency", ratio(Lap::pairMicros, base))
                .with("timesThroughput", ratio(Lap::pairsPerSecond, base))
                .with("failures", (long) figures(Lap::failures).sum());
    }

    private DoubleStream figures(ToDoubleFunction<Lap> figure) {
        return laps.stream().mapToDouble(figure);
    }

    private double ratio(ToDoubleFunction<Lap> figure, Runner base) {
        return median(IntStream.range(0, laps.size())
                .mapToDouble(i -> figure.applyAsDouble(laps.get(i)) / figure.applyAsDouble(base.laps.get(i))));
    }

    static double median(DoubleStream figures) {
        double[] sorted = figures.sorted().toArray();
        return sorted[sorted.length / 2];
    }
}
