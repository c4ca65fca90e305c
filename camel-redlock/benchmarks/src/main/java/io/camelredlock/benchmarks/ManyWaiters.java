// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.clients.Engine;
import io.camelredlock.core.RedlockClosedException;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.testkit.RedisNodes;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

/**
 * The script calls that three nodes receive per hand-over while 100 engines wait for one lock, periodic node checks
 * included.
 */
final class ManyWaiters {

    private static final long HOLD_MILLIS = 10;

    private ManyWaiters() {}

    public static void main(String[] arguments) throws InterruptedException {
        Scale scale = Scale.of(arguments);
        int handOvers = scale.pick(20, 300);
        Report report = new Report("many-waiters");
        Semaphore releases = new Semaphore(0);
        ExecutorService waiters = Executors.newCachedThreadPool();
        try (RedisNodes nodes = RedisNodes.start(3)) {
            List<Engine> engines = Stream.generate(() -> new Engine(Engine.NAME, nodes, RedlockOptions.defaults()))
                    .limit(scale.pick(10, 100))
                    .toList();
            engines.forEach(engine -> waiters.execute(() -> takeTurns(engine, releases)));
            releases.acquire(handOvers / 2);
            Usage before = Usage.now(nodes);
            releases.drainPermits();
            releases.acquire(handOvers);
            Usage after = Usage.now(nodes);
            waiters.shutdownNow();
            engines.forEach(Engine::close);
            report.add(new Row()
                    .with("engines", engines.size())
                    .with("callsPerHandOver", (after.commands() - before.commands()) / (double) handOvers)
                    .with("msPerHandOver", (after.nanos() - before.nanos()) / 1e6 / handOvers));
        }
        report.print();
    }

    private static void takeTurns(Engine engine, Semaphore releases) {
        try {
            while (true) {
                Runnable release = engine.lock("contended");
                Thread.sleep(HOLD_MILLIS);
                release.run();
                releases.release();
                Thread.sleep(5 * HOLD_MILLIS); // or the same engine would take the lock again
            }
        } catch (InterruptedException | RedlockClosedException over) {
            // The measurement has ended.
        }
    }
}
