// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.handovers;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.SideBySide;
import io.camelredlock.component.handovers.Partner.Fault;
import io.camelredlock.core.harness.Samples;
import io.camelredlock.testkit.RedisNodesExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Judges orderly hand-overs by what a partner sees: no two members at once, and no item lost or done twice, unless
 * the manual lists an {@link AcceptedException}.
 *
 * <p>{@code -Dredlock.long=true} runs all cells, and {@code -Dhandovers.only='MASTER-FTP-.*'} the cases that match.
 */
@Tag("slow")
@Tag("matrix")
@Tag("camel-contract")
final class HandOverRefereeIT {

    private static final int AT_ONCE = 40;
    private static final int SAMPLE = 16;
    private static final int SAMPLE_OF_CONSUMER_FIRST = 4;
    private static final int SAMPLE_OF_EACH_REAL_PARTNER = 1;

    /** Routes with faults that the referee must find. */
    private static final Map<HandOverCase, Set<Fault>> CONTROLS = Map.of(
            control(Input.POLLING, Flow.LONG_SEDA), Set.of(Fault.TWO_AT_ONCE, Fault.DONE_TWICE),
            control(Input.LISTENING, Flow.FORGETFUL_AGGREGATE), Set.of(Fault.LOST));

    /** Every sample has these cases, in which the last item depends on the order of the stop. */
    private static final List<HandOverCase> LAST_ITEMS = List.of(
            new HandOverCase(true, Input.FTP, Flow.SEDA, Event.STOP_CONTEXT),
            new HandOverCase(true, Input.ACKNOWLEDGING_POLL, Flow.SAME_THREAD, Event.STOP_CONTEXT));

    @RegisterExtension
    static final JmsBroker BROKER = new JmsBroker();

    @RegisterExtension
    static final RedisNodesExtension ONE = RedisNodesExtension.of(1);

    @RegisterExtension
    static final RedisNodesExtension THREE = RedisNodesExtension.of(3);

    @RegisterExtension
    final SideBySide sideBySide = new SideBySide(AT_ONCE);

    @TempDir
    Path folders;

    @TestFactory
    List<DynamicTest> thePartnerSeesOneMemberAtATime() {
        return sideBySide.begin(Samples.shuffled(cases()), this::judge);
    }

    @Test
    void theManualListsExactlyTheAcceptedExceptions() throws IOException {
        List<String> rows = Files.readAllLines(Path.of("../../src-docs/internals/corner-cases.md")).stream()
                .dropWhile(line -> !line.equals("## At an orderly change of leader"))
                .filter(line -> line.startsWith("| "))
                .skip(2)
                .map(line -> line.substring(2, line.indexOf(" | ")))
                .toList();

        assertThat(AcceptedException.values())
                .extracting(exception -> exception.row)
                .isEqualTo(rows);
    }

    private static List<HandOverCase> cases() {
        String only = System.getProperty("handovers.only");
        if (only != null) {
            return HandOverCase.all()
                    .filter(cell -> cell.toString().matches(only))
                    .toList();
        }
        List<HandOverCase> cases =
                new ArrayList<>(sample(cell -> !cell.input().isReal() && !cell.stopsConsumerFirst(), SAMPLE));
        cases.addAll(sample(HandOverCase::stopsConsumerFirst, SAMPLE_OF_CONSUMER_FIRST));
        Stream.of(Input.values())
                .filter(Input::isReal)
                .forEach(real -> cases.addAll(sample(cell -> cell.input() == real, SAMPLE_OF_EACH_REAL_PARTNER)));
        cases.addAll(CONTROLS.keySet());
        cases.addAll(LAST_ITEMS);
        return cases.stream().distinct().toList();
    }

    private static List<HandOverCase> sample(Predicate<HandOverCase> kind, int count) {
        return Samples.of(HandOverCase.all().filter(kind).toList(), count);
    }

    private static HandOverCase control(Input input, Flow flow) {
        return new HandOverCase(true, input, flow, Event.DISABLE);
    }

    private void judge(HandOverCase cell) throws Exception {
        Partner partner = new Partner();
        Path folder = Files.createDirectory(folders.resolve(cell.toString()));
        HandOver handOver;
        try (Source source = cell.input().open(partner, folder, BROKER)) {
            handOver = new HandOver(cell, partner, source);
            handOver.play((cell.hasThreeNodes() ? THREE : ONE).nodes());
        }
        assertThat(partner.faults(HandOver.OLD, HandOver.NEXT))
                .as("%s, in which the partner saw:%n%s%n", cell, partner)
                .containsAll(CONTROLS.getOrDefault(cell, Set.of()))
                .isSubsetOf(AcceptedException.faultsOf(cell, partner, handOver.hasClosedAheadOfCamel()));
    }
}
