// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.parts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.camelredlock.component.fixture.Findings;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.internal.cluster.drain.MasterRouteShutdown;
import io.camelredlock.core.Redlock;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.DynamicTest;

/** Runs cells side by side on one member with default options, and freezes Redis while each is in its slow step. */
final class Round {

    private interface Condition {
        boolean holdsFor(Referee referee) throws Exception;
    }

    private final Sources sources;
    private final CompletableFuture<Redlock> engine = new CompletableFuture<>();
    private final List<Referee> referees;
    private final Map<Cell, String> standstills = new HashMap<>();
    private List<String> findings = List.of();

    Round(List<Cell> cells, Sources sources) {
        this.sources = sources;
        this.referees =
                cells.stream().map(cell -> new Referee(cell, engine::join)).toList();
    }

    /** Returns the verdict on each cell. */
    Stream<DynamicTest> play(int nodeCount) throws Exception {
        try (RedisNodes nodes = RedisNodes.start(nodeCount);
                TestMember member = TestMember.of(nodes, "a").addService()) {
            // A step that waits for the next term also holds that term up, for at most this time.
            member.context.getShutdownStrategy().setTimeout(10);
            sources.connect(member.context);
            for (Referee referee : referees) {
                member.route(new CellRoute(referee, sources.create(referee.cell)));
            }
            findings = Findings.of(member.start().context);
            engine.complete(member.service.redlock());
            sources.fill();
            playOutage(nodes, member);
        }
        return referees.stream().map(referee -> dynamicTest(referee.cell.name(), () -> judge(referee)));
    }

    private void playOutage(RedisNodes nodes, TestMember member) {
        awaitEach("never reached its slow step", Referee::isHeld);
        nodes.forEach(RedisNode::freeze);
        awaitEach("kept its lease", referee -> hasLostLease(referee, member));
        referees.stream().filter(Round::endsInOutage).forEach(Referee::letGo);
        awaitEach("never ended its exchange", referee -> !endsInOutage(referee) || referee.isIdle());
        nodes.forEach(RedisNode::thaw);
        awaitEach("never finished its item", referee -> sources.isDone(referee.cell, member.context));
        referees.forEach(Referee::letGo);
        awaitEach("never ended its late exchange", Referee::isIdle);
    }

    private static boolean endsInOutage(Referee referee) {
        return referee.cell.hold() != Cell.Hold.UNTIL_NEXT_TERM;
    }

    private static boolean hasLostLease(Referee referee, TestMember member) {
        Cell cell = referee.cell;
        if (cell.source().isStoppedAtOnce()) {
            return MasterRouteShutdown.delegateOf(member.context.getRoute(cell.name())) == null;
        }
        return cell.source().isLed() ? member.peek(cell.name()).fencingToken().isEmpty() : referee.hasLostLock();
    }

    /** A cell that misses the condition fails by itself, so that the others still get their verdicts. */
    private void awaitEach(String fault, Condition condition) {
        List<Referee> open = new CopyOnWriteArrayList<>(referees);
        try {
            await().pollInterval(Duration.ofMillis(500)).until(() -> {
                for (Referee referee : List.copyOf(open)) {
                    if (standstills.containsKey(referee.cell) || condition.holdsFor(referee)) {
                        open.remove(referee);
                    }
                }
                return open.isEmpty();
            });
        } catch (ConditionTimeoutException late) {
            open.forEach(referee -> standstills.put(referee.cell, fault));
        }
    }

    private void judge(Referee referee) {
        Cell cell = referee.cell;
        // These findings are about a crash, and about a bad part that those cells do not get. They excuse nothing.
        assertThat(findings)
                .filteredOn(finding -> !finding.matches(".*:(split-drops-parts|pre-move|poll-pre-move)"))
                .noneMatch(finding -> finding.startsWith(cell.name() + ":"));
        assertThat(standstills.get(cell)).isNull();
        assertThatCode(referee::judge).as(cell.name()).doesNotThrowAnyException();
        if (cell.source().isFolder()) {
            assertThat(sources.archiveOf(cell)).hasContent(Referee.ITEM);
        }
    }
}
