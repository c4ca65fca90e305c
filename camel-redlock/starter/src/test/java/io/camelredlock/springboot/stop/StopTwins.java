// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.stop;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.recipes.Once;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.springboot.stop.StopCase.Place;
import io.camelredlock.springboot.stop.StopCase.Stop;
import io.camelredlock.springboot.stop.StopCase.Way;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.twin.Observations;
import io.camelredlock.twin.Twins;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Stops a {@link Workshop} in the middle of its work, without locks and with them, while a second member asks for the
 * same locks.
 */
final class StopTwins {

    private static final Path PAGE = Path.of("../../src-docs/internals/shutdown.md");
    private static final List<String> OUTCOMES = List.of("finished", "RedlockClosedException", "LeaseLostException");

    private final Twins<StopCase> twins = new Twins<StopCase>()
            .allow(
                    "A later call throws `RedlockClosedException`.",
                    (played, found) -> outlastsEngine(played)
                            && found.aspect().endsWith("second")
                            && found.with().equals(List.of("RedlockClosedException")))
            .allow(
                    "The stop does not wait for `unlock`, or for the release of a lease from `acquire`. The lock is left"
                            + " to expire.",
                    (played, found) -> outlastsEngine(played)
                            && (found.aspect().matches("(LOCK|ACQUIRE) is free")
                                    || (found.aspect().equals("LOCK first")
                                            && found.with().equals(List.of("LeaseLostException")))));

    /** Without locks all ways are the same, so one run serves them all. */
    private final Map<List<Object>, Board> withoutLocks = new ConcurrentHashMap<>();

    private final Path folder;

    StopTwins(Path folder) {
        this.folder = folder;
    }

    private static boolean outlastsEngine(StopCase played) {
        return played.stop() == Stop.CAMEL && played.place() != Place.ROUTE;
    }

    void compare(StopCase played) throws Exception {
        compare(played, spring -> {});
    }

    /** For a control: the fault hits the twin with locks when its work has begun, just before the stop. */
    void compare(StopCase played, Consumer<ApplicationContext> fault) throws Exception {
        Observations without = twins.compare(played, (hasLocks, seen) -> {
            Board board = hasLocks ? runWithLocks(played, fault) : runWithoutLocks(played);
            played.ways().forEach(way -> observe(way, board, seen));
        });
        for (Way way : played.ways()) {
            assertThat(without.get(way + " first")).containsExactly("finished");
            assertThat(without.get(way + " second")).containsExactly("finished");
        }
    }

    void checkManual() throws IOException {
        twins.checkTable(PAGE, when -> when.startsWith("Camel stops alone"));
    }

    private static void observe(Way way, Board board, Observations seen) {
        for (String part : List.of(way + " first", way + " second")) {
            seen.add(
                    part,
                    OUTCOMES.stream()
                            .filter(outcome -> board.has(part + " " + outcome))
                            .findAny()
                            .orElse("cut off, or failed otherwise"));
        }
        seen.add(way + " overlaps", board.has(way + " overlaps"));
        seen.add(way + " is free", !board.has(way + " is taken"));
    }

    private Board runWithoutLocks(StopCase played) throws Exception {
        List<Object> key = List.of(played.place(), played.stop());
        if (!withoutLocks.containsKey(key)) {
            Board board = new Board(Files.createTempDirectory(folder, "without"));
            StopCase allWays = new StopCase(played.place(), played.place().ways(), played.stop());
            run(allWays, Workshop.NO_NODES, board, () -> {}, spring -> {});
            withoutLocks.put(key, board);
        }
        return withoutLocks.get(key);
    }

    private Board runWithLocks(StopCase played, Consumer<ApplicationContext> fault) throws Exception {
        Board board = new Board(Files.createTempDirectory(folder, "with"));
        try (RedisNodes nodes = RedisNodes.start(1);
                Redlock second = JedisRedlock.connect(
                        JedisOptions.builder().nodes(nodes.addresses()).build(), RedlockOptions.defaults())) {
            LeaderElection election = second.election(Way.LEADERSHIP.name(), new ElectionListener() {});
            Board.soon().until(second::hasQuorum);
            Rival rival = new Rival(second, election, board);
            run(played, nodes.addresses(), board, () -> played.ways().forEach(rival::enters), fault);
            for (Way way : played.ways()) {
                if (way == Way.LEADERSHIP) {
                    Board.soon().until(() -> rival.enters(way));
                } else if (!rival.enters(way)) {
                    board.post(way + " is taken");
                }
            }
        }
        return board;
    }

    /** Runs {@code meanwhile} again and again, from before the stop until its end. */
    private static void run(
            StopCase played, String nodes, Board board, Runnable meanwhile, Consumer<ApplicationContext> fault)
            throws Exception {
        if (played.stop() == Stop.SIGTERM) {
            String[] arguments = Stream.concat(Stream.of(nodes, board.folder(), played.place()), played.ways().stream())
                    .map(Object::toString)
                    .toArray(String[]::new);
            try (JvmProcess jvm = JvmProcess.of(Workshop.class)
                    .jvmOptions("-XX:TieredStopAtLevel=1")
                    .arguments(arguments)
                    .onLine(System.err::println)
                    .start()) {
                stopDuringWork(played, board, meanwhile, () -> {
                    jvm.terminate();
                    assertThat(jvm.awaitExit(PATIENCE)).isPresent();
                });
            }
            return;
        }
        ConfigurableApplicationContext spring = Workshop.start(nodes, board, played.place(), played.ways());
        CamelContext camel = spring.getBean(CamelContext.class);
        awaitWork(played, board);
        fault.accept(spring);
        stopDuringWork(played, board, meanwhile, () -> {
            if (played.stop() == Stop.CAMEL) {
                camel.stop();
                played.ways().stream()
                        .filter(way -> way != Way.LEADERSHIP)
                        .forEach(way -> board.awaitNote(way + " ended"));
            }
            spring.close();
        });
    }

    private static void awaitWork(StopCase played, Board board) {
        played.ways().forEach(way -> board.awaitNote(way + " works"));
    }

    private static void stopDuringWork(StopCase played, Board board, Runnable meanwhile, Runnable stop) {
        awaitWork(played, board);
        meanwhile.run();
        board.post("stop");
        CompletableFuture<Void> stopped = CompletableFuture.runAsync(stop, task -> new Thread(task).start());
        Board.soon().alias("the end of the stop").until(() -> {
            meanwhile.run();
            return stopped.isDone();
        });
        stopped.join();
    }

    /** The second member. Whenever it has a lock, it looks whether the first one works. */
    private record Rival(Redlock engine, LeaderElection election, Board board) {

        boolean enters(Way way) {
            if (way == Way.LEADERSHIP) {
                election.start();
                return election.isLeader() && look(way);
            }
            if (way == Way.ONCE) {
                return entersOnce();
            }
            Optional<Lease> lease = engine.tryAcquire(way.name());
            lease.ifPresent(held -> {
                look(way);
                held.close();
            });
            return lease.isPresent();
        }

        private boolean entersOnce() {
            try {
                new Once(engine, "ONCE").timeout(Duration.ZERO).begin("first").ifPresent(claim -> {
                    board.post(Way.ONCE + " overlaps"); // the key was taken, so it must never be free again
                    claim.close();
                });
                return true;
            } catch (TimeoutException inProgress) {
                return false;
            } catch (InterruptedException interrupted) {
                throw new IllegalStateException(interrupted);
            }
        }

        private boolean look(Way way) {
            if (board.has(way + " works")) {
                board.post(way + " overlaps");
            }
            return true;
        }
    }
}
