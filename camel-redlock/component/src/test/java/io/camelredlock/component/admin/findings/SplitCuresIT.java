// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.findings;

import static org.apache.camel.builder.AggregationStrategies.groupedBody;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.Findings;
import io.camelredlock.core.RedlockException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.apache.camel.model.ExpressionNode;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.model.SplitDefinition;
import org.apache.camel.model.TryDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the splits whose parts take locks through an outage. */
@Tag("slow")
@Tag("lengthy")
final class SplitCuresIT extends LineImport {

    private static final int MANY = 300;

    private SplitDefinition groupedSplit(RouteBuilder r, boolean isClustered) throws Exception {
        RouteDefinition route = r.from(folderWith(20)).routeId("work");
        return (isClustered ? route.routePolicy(ClusteredRoutePolicy.forNamespace("orders")) : route)
                .process(this::watchEnd)
                .split(r.body().tokenize("\n"), groupedBody());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStrategyDropsNoLineThatGetsNoLock(boolean savesParts) throws Exception {
        if (savesParts) {
            a.context.getShutdownStrategy().setTimeout(2);
        }
        start(r -> {
            continueAfterBadLine(r);
            if (savesParts) {
                r.onException(RedlockException.class).handled(true).process(this::store);
            }
            groupedSplit(r, true).process(this::holdAtCut).to(LOCK).process(this::store);
        });

        playOutage(() -> true, this::hasEnded);

        assertThat(Findings.of(a.context)).isEmpty();
        assertThatOnlyTheBadLineIsSetAside();
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void aSplitThatStopsLosesNoLine(boolean catches, boolean isCutUnderLock) throws Exception {
        start(r -> {
            if (!catches) {
                continueAfterBadLine(r);
            }
            SplitDefinition split = groupedSplit(r, true).stopOnException();
            split.process(isCutUnderLock ? line -> {} : this::holdAtCut).to(LOCK);
            if (catches) {
                TryDefinition block = split.doTry();
                addWork(block);
                block.doCatch(NumberFormatException.class).process(this::setAside);
            } else {
                addWork(split);
            }
        });

        playOutage(() -> !isCutUnderLock || hasLostLock(), this::hasEnded);

        assertThat(Findings.of(a.context)).isEmpty();
        assertThatOnlyTheBadLineIsSetAside();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLostLockRepeatsTheFinishedLinesUnlessAHandlerSavesItsPart(boolean savesPart) throws Exception {
        start(r -> {
            continueAfterBadLine(r);
            if (savesPart) {
                r.onException(RedlockException.class).handled(true).process(this::setAside);
            }
            addWork(groupedSplit(r, false).to(LOCK));
        });

        playOutage(this::hasLostLock, () -> true);

        assertThat(stored).filteredOn("1"::equals).hasSize(savesPart ? 1 : 2);
        assertThat(lostLines()).isEqualTo(savesPart ? List.of(CUT) : List.of());
        assertThat(setAside.contains(CUT)).isEqualTo(savesPart);
    }

    @Test
    void aHandlerSavesAPartWhoseWaitEndsInAnOutage() throws Exception {
        start(r -> {
            continueAfterBadLine(r);
            r.onException(RedlockException.class).handled(true).process(this::setAside);
            groupedSplit(r, false)
                    .process(this::holdAtCut)
                    .to(LOCK + "&timeout=3s")
                    .process(this::store);
        });

        playOutage(() -> true, () -> setAside.contains(CUT));

        assertThat(stored).doesNotHaveDuplicates();
        assertThat(setAside).containsAll(lostLines());
    }

    /** The work waits until all lines are open, which a pool of ten threads would never allow. */
    @Test
    void aParallelSplitWithAnAsynchronousStepOpensAllItsLinesAndStillFailsWithItsTerm() throws Exception {
        AtomicInteger opened = new AtomicInteger();
        CompletableFuture<Void> allOpen = new CompletableFuture<>();
        start(r -> {
            continueAfterBadLine(r);
            addWork(r.from("master:orders:" + folderWith(MANY))
                    .routeId("work")
                    .process(this::watchEnd)
                    .split(r.body().tokenize("\n"), groupedBody())
                    .streaming()
                    .parallelProcessing()
                    .process(line -> opened.incrementAndGet())
                    .to(LOCK + "&synchronous=false")
                    .process(line -> allOpen.join()));
        });
        try {
            await("all lines").until(() -> opened.get() > MANY);
        } finally {
            allOpen.complete(null);
        }

        playOutage(this::hasLostTerm, this::hasEnded);

        assertThat(Findings.of(a.context)).isEmpty();
        assertThatOnlyTheBadLineIsSetAside();
    }

    /** The split that is not parallel has work under its lock which needs a pool of one thread. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSplitKeepsFewLinesOpen(boolean staysParallel) throws Exception {
        AtomicInteger mostOpen = new AtomicInteger();
        start(r -> {
            continueAfterBadLine(r);
            ExpressionNode split = r.from("master:orders:" + folderWith(MANY))
                    .routeId("work")
                    .process(this::watchEnd)
                    .split(r.body().tokenize("\n"))
                    .streaming()
                    .parallelProcessing(staysParallel)
                    .to(LOCK)
                    .process(line -> mostOpen.accumulateAndGet(
                            a.context.getInflightRepository().size(), Math::max));
            addWork(staysParallel ? split : split.threads(1));
        });

        playOutage(this::hasLostTerm, this::hasEnded);

        assertThat(Findings.of(a.context)).isEmpty();
        assertThat(mostOpen).hasValueBetween(1, 30);
        assertThatOnlyTheBadLineIsSetAside();
    }
}
