// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.shapes;

import static io.camelredlock.core.harness.Samples.LONG;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.shapes.ShapeCase.Ending;
import io.camelredlock.core.harness.Samples;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs features, shapes and endings against each other on two members. By default it runs a seeded part that covers all
 * pairs. {@code -Dredlock.long=true} runs all cases, and {@code -Dshapes.only=REGEX} those that match, with their log.
 */
@Isolated("reads the log, and keeps hundreds of threads busy")
@Tag("matrix")
@Tag("slow")
@Tag("camel-contract")
class ShapeMatrixIT {

    @RegisterExtension
    static final JmsBroker BROKER = new JmsBroker();

    private static final String ONLY = System.getProperty("shapes.only");
    private static final int CASES_PER_ROUND = 60;

    /** A round mostly waits for leases to expire. */
    private final ExecutorService rounds = Executors.newFixedThreadPool(3);

    private final PrintStream usual = System.err;

    /** Thousands of cases fail on purpose, and their stack traces would fill hundreds of megabytes. */
    @BeforeEach
    void filterLog() {
        if (ONLY == null) {
            System.setErr(new PrintStream(OutputStream.nullOutputStream(), true, UTF_8));
        }
    }

    @AfterEach
    void stop() {
        rounds.shutdownNow();
        System.setErr(usual);
    }

    @TestFactory
    List<DynamicTest> everyCaseKeepsThePromises() {
        List<DynamicTest> tests = new ArrayList<>();
        for (List<ShapeCase> cases : inRounds(selected())) {
            Future<Map<ShapeCase, List<String>>> verdicts = rounds.submit(() -> play(cases));
            for (ShapeCase played : cases) {
                tests.add(dynamicTest(
                        played.name(),
                        () -> assertThat(verdicts.get().get(played))
                                .as(played.name())
                                .isEmpty()));
            }
        }
        assertThat(tests).isNotEmpty();
        return tests;
    }

    private Map<ShapeCase, List<String>> play(List<ShapeCase> cases) throws Exception {
        try (Round round = new Round(cases, BROKER.component().getConnectionFactory())) {
            return round.play();
        }
    }

    private static List<ShapeCase> selected() {
        List<ShapeCase> cases = ShapeCase.all();
        Collections.shuffle(cases, new Random(Samples.SEED));
        if (ONLY != null) {
            return cases.stream().filter(one -> one.name().matches(ONLY)).toList();
        }
        return LONG ? cases : coveringAllPairs(cases);
    }

    /** Takes first the cases with the most new pairs. Each feature also comes both inside and around each shape. */
    private static List<ShapeCase> coveringAllPairs(List<ShapeCase> cases) {
        List<ShapeCase> taken = new ArrayList<>();
        Set<List<Object>> covered = new HashSet<>();
        for (int wanted = pairsOf(cases.get(0)).size(); wanted > 0; wanted--) {
            for (ShapeCase one : cases) {
                if (pairsOf(one).stream()
                                .filter(pair -> !covered.contains(pair))
                                .count()
                        >= wanted) {
                    covered.addAll(pairsOf(one));
                    taken.add(one);
                }
            }
        }
        return taken;
    }

    private static List<List<Object>> pairsOf(ShapeCase one) {
        return List.of(
                List.of(one.feature(), one.shape(), one.inside()),
                List.of(one.feature(), one.ending(), one.nesting()),
                List.of(one.shape(), one.ending()),
                List.of(one.shape(), one.nesting(), one.inside()),
                List.of(one.ending(), one.inside()));
    }

    /** Cases that wait for a lease to end share their rounds, so that the other rounds are short. */
    private static List<List<ShapeCase>> inRounds(List<ShapeCase> cases) {
        List<List<ShapeCase>> rounds = new ArrayList<>();
        List<ShapeCase> forced =
                cases.stream().filter(one -> one.ending() == Ending.FORCED_STOP).toList();
        List<ShapeCase> others = cases.stream()
                .filter(one -> one.ending() != Ending.FORCED_STOP)
                .sorted(Comparator.comparing(one -> one.ending() != Ending.LOST_LEASE))
                .toList();
        Stream.of(forced, others).forEach(kind -> {
            for (int from = 0; from < kind.size(); from += CASES_PER_ROUND) {
                rounds.add(kind.subList(from, Math.min(kind.size(), from + CASES_PER_ROUND)));
            }
        });
        return rounds;
    }
}
