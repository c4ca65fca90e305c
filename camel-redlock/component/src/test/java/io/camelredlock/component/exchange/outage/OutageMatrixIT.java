// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.exchange.outage;

import static io.camelredlock.core.harness.Samples.LONG;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.core.harness.Samples;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs consumers, features and outages against each other. By default it runs a seeded part with shorter takeover
 * waits. {@code -Dredlock.long=true} runs all cells with default options, and {@code -Doutages.only=REGEX} those that
 * match, with their log.
 */
@Isolated("reads the log, and keeps hundreds of threads busy")
@Tag("matrix")
@Tag("slow")
@Tag("lengthy")
class OutageMatrixIT {

    @RegisterExtension
    static final JmsBroker BROKER = new JmsBroker();

    private static final String ONLY = System.getProperty("outages.only");
    private static final int CELLS_PER_ROUND = 64;

    private final ExecutorService rounds = Executors.newFixedThreadPool(LONG ? 3 : 4);
    private final PrintStream usual = System.err;
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private Sources sources;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        System.setErr(new PrintStream(ONLY == null ? OutputStream.nullOutputStream() : usual, true, UTF_8) {
            @Override
            public void println(String line) {
                if (line.contains("SourceRoutes")) {
                    warnings.add(line);
                }
                super.println(line);
            }
        });
        sources = new Sources(folder, BROKER);
    }

    @AfterEach
    void stop() {
        rounds.shutdownNow();
        System.setErr(usual);
        sources.close();
    }

    @TestFactory
    List<DynamicTest> anOutageOnlyDelaysWork() {
        List<DynamicTest> tests = new ArrayList<>();
        for (List<Cell> cells : inRounds(selected())) {
            Future<Map<Cell, Referee>> played = rounds.submit(new Round(cells, sources, LONG)::play);
            for (Cell cell : cells) {
                tests.add(dynamicTest(
                        cell.name(),
                        () -> Objects.requireNonNull(played.get().get(cell)).judge(warningsOf(cell))));
            }
        }
        assertThat(tests).isNotEmpty();
        return tests;
    }

    private List<String> warningsOf(Cell cell) {
        return warnings.stream()
                .filter(line -> line.contains("'" + cell.name() + "'"))
                .toList();
    }

    private static List<Cell> selected() {
        List<Cell> cells = new ArrayList<>(Cell.all());
        Collections.shuffle(cells, new Random(Samples.SEED));
        if (ONLY != null) {
            return cells.stream().filter(cell -> cell.name().matches(ONLY)).toList();
        }
        // Each inlet loses a leadership and a lease in a slow step, and each feature meets each event amid a backlog.
        Set<List<Object>> covered = new HashSet<>();
        cells.removeIf(cell -> !LONG
                && !covered.add(
                        cell.isSlow() ? List.of(cell.inlet(), cell.isLed()) : List.of(cell.feature(), cell.event())));
        return List.copyOf(cells);
    }

    private static List<List<Cell>> inRounds(List<Cell> cells) {
        List<List<Cell>> rounds = new ArrayList<>();
        for (int from = 0; from < cells.size(); from += CELLS_PER_ROUND) {
            for (Event event : Event.values()) {
                rounds.add(cells.stream()
                        .filter(cell -> cell.event() == event)
                        .skip(from)
                        .limit(CELLS_PER_ROUND)
                        .toList());
            }
        }
        rounds.removeIf(List::isEmpty);
        return rounds;
    }
}
