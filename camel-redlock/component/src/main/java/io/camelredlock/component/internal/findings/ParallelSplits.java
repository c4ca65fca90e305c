// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.findings;

import io.camelredlock.component.internal.outline.FindingId;
import io.camelredlock.component.internal.outline.OutlineStep;
import io.camelredlock.component.internal.outline.Risk;
import io.camelredlock.component.internal.outline.RouteOutline;
import io.camelredlock.component.internal.outline.StepDefinitions;
import io.camelredlock.component.internal.outline.StepSearch;
import java.util.List;
import org.apache.camel.processor.Splitter;

/**
 * Finds a streamed split whose pool no longer limits its open parts, because a lock step gives each thread back at
 * once. The parts of a large item could then fill the heap. It spares a split with a timeout, which drops the lines
 * that it has not read by then.
 */
final class ParallelSplits {

    private static final Risk PILE = new Risk(
            FindingId.PARALLEL_SPLIT_PILES_UP,
            "has a parallel, streamed split whose parts give their thread back while they ask for a lock. So it opens nearly all"
                    + " parts of a large item at once, which can fill the heap and cost this member its leases",
            "Set synchronous=true on each redlock step and RedlockPolicy that the parts pass. If the work under the lock needs the"
                    + " split's thread pool or an event loop, remove the split's parallelProcessing and executorService instead");

    private static final StepSearch FREED_THREADS = StepSearch.of(
            step -> step.isAwaited() && !step.keepsThread(),
            step -> step.locks.stream().anyMatch(lock -> !lock.isSynchronous()));

    private ParallelSplits() {}

    static List<Risk> of(RouteOutline outline) {
        return pilesUp(outline.root()) ? List.of(PILE) : List.of();
    }

    /**
     * Whether the step is such a split, or contains one. Splits in a transaction do not count, because their parts wait
     * for a lock on their thread.
     */
    private static boolean pilesUp(OutlineStep step) {
        if (step.processor instanceof Splitter split
                && split.isParallelProcessing()
                && split.isStreaming()
                && split.getTimeout() <= 0
                && FREED_THREADS.findsFrom(step)) {
            return true;
        }
        return !StepDefinitions.isTransaction(step.definition, step.bean)
                && step.children.stream().anyMatch(ParallelSplits::pilesUp);
    }
}
