// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.schedule;

import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.component.internal.exchange.completion.WorkEnd;
import io.camelredlock.component.internal.exchange.work.OpenWork;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.integration.LeaseWatch;
import io.camelredlock.core.recipes.JobRun;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.apache.camel.Exchange;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ticks that one component runs. A tick can outlast the exchange that took it: a part of a split keeps its tick
 * until the parent commits. The next part must not wait for that tick. Thread-safe.
 */
final class RunningTicks {

    private static final Logger LOG = LoggerFactory.getLogger(RunningTicks.class);

    private final Map<String, Tick> byName = new ConcurrentHashMap<>();

    private record Tick(JobRun run, WorkEnd work, BooleanSupplier isCutShort) {}

    void add(String name, JobRun run, WorkEnd work, BooleanSupplier isCutShort) {
        byName.put(name, new Tick(run, work, isCutShort));
    }

    /** Removes the run, unless a later one has replaced it after it lost its lease. */
    void remove(String name, JobRun run) {
        byName.computeIfPresent(name, (_, tick) -> tick.run().equals(run) ? null : tick);
    }

    /**
     * Returns whether the waiting exchange, or its transaction, has run this tick already. If it still keeps an earlier
     * tick of the job, that one ends now.
     */
    boolean reuseOrEndKept(WorkEnd.Dependent dependent, String name, Instant time) {
        Tick kept = byName.get(name);
        if (kept == null
                || LeaseWatch.of(kept.run().lease()).hasEnded()
                || !kept.work().waitsFor(dependent)) {
            return false;
        }
        if (kept.run().tick().isBefore(time)) {
            LOG.warn(
                    "A tick of {} counts as finished before its transaction or route has ended, because that asks for a"
                            + " later tick of the job. A later failure will not be recorded. Take one tick of each name in"
                            + " a transaction",
                    SafeText.quoted(name));
            kept.work().stopWaitingFor(dependent);
            return false;
        }
        return true;
    }

    /**
     * Lets the request pass a run that has lost its lease and may be waiting for this exchange. That happens in a
     * redelivery or fail-over, and to the next part of a transacted split. A handler of the loss may also send a new
     * exchange, which shows no tie to the run. So every tick that no scheduler has fired passes a run whose steps the
     * loss has stopped.
     */
    LeaseRequest asHeir(LeaseRequest request, String name, Exchange exchange, boolean isScheduled) {
        Tick lost = byName.get(name);
        if (lost != null
                && LeaseWatch.of(lost.run().lease()).hasEnded()
                && (OpenWork.in(exchange).contains(lost.work())
                        || lost.work().endsWithUnitOf(exchange)
                        || lost.work().waitsFor(OpenWork.dependent(exchange))
                        || (!isScheduled && lost.isCutShort().getAsBoolean()))) {
            return request.heirOf(lost.run().lease());
        }
        return request;
    }

    /** Returns the other jobs whose ticks stay open for as long as the exchange waits. */
    List<String> keptBy(WorkEnd.Dependent dependent, String wanted) {
        if (dependent.transactionThread() == null && dependent.open().isEmpty()) {
            return List.of();
        }
        return byName.entrySet().stream()
                .filter(tick ->
                        !tick.getKey().equals(wanted) && tick.getValue().work().waitsFor(dependent))
                .map(Map.Entry::getKey)
                .toList();
    }
}
