// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.parts;

import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.core.harness.Samples;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * An item that an outage cuts short comes again once and as a whole, and none of its good parts counts as bad input.
 * {@code -Dredlock.long=true} runs all cells of the folders, and {@code -Dparts.only=REGEX} those that match.
 */
@Isolated("keeps hundreds of threads busy")
@Tag("matrix")
@Tag("slow")
class PartsMatrixIT {

    @RegisterExtension
    static final JmsBroker BROKER = new JmsBroker();

    private static final String ONLY = System.getProperty("parts.only");
    private static final int CELLS_PER_ROUND = 220;

    private Sources sources;

    @BeforeEach
    void start(@TempDir Path folder) {
        sources = new Sources(folder, BROKER);
    }

    @AfterEach
    void stop() {
        sources.close();
    }

    @TestFactory
    List<DynamicTest> aFolderLosesNoPart() throws Exception {
        return play(
                1,
                Samples.LONG ? Integer.MAX_VALUE : 10,
                Cell.Source.FOLDER,
                Cell.Source.FOLDER_WITH_POLICY,
                Cell.Source.PARKING_FOLDER,
                Cell.Source.POLLED_FOLDER,
                Cell.Source.LOCKED_FOLDER,
                Cell.Source.LOCKED_PARKING_FOLDER,
                Cell.Source.FOLDER_WITH_JAVA_LOCK);
    }

    @TestFactory
    @Tag("lengthy")
    List<DynamicTest> aTableOrATickLosesNoPart() throws Exception {
        return play(
                3,
                Samples.LONG ? 220 : 24,
                Cell.Source.TABLE,
                Cell.Source.PARKING_TABLE,
                Cell.Source.LOCKED_TABLE,
                Cell.Source.LOCKED_PARKING_TABLE,
                Cell.Source.TICK);
    }

    @TestFactory
    @Tag("lengthy")
    List<DynamicTest> aBrokerLosesNoPart() throws Exception {
        return play(1, Samples.LONG ? 64 : 16, Cell.Source.QUEUE, Cell.Source.KAFKA);
    }

    private List<DynamicTest> play(int nodes, int cellsPerSource, Cell.Source... chosen) throws Exception {
        List<Cell> cells = Stream.of(chosen)
                .flatMap(source -> Samples.shuffled(Cell.of(source)).stream()
                        .filter(cell -> ONLY == null || cell.name().matches(ONLY))
                        .limit(ONLY == null ? cellsPerSource : Integer.MAX_VALUE))
                .toList();
        List<DynamicTest> verdicts = new ArrayList<>();
        for (int from = 0; from < cells.size(); from += CELLS_PER_ROUND) {
            List<Cell> round = cells.subList(from, Math.min(from + CELLS_PER_ROUND, cells.size()));
            new Round(round, sources).play(nodes).forEach(verdicts::add);
        }
        return verdicts;
    }
}
