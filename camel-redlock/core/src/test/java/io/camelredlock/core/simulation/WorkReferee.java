// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ModelOutage;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.model.VirtualTime;
import io.camelredlock.core.simulation.Figures.Figure;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reports a lease or term that begins beside running work, which may have lost its own lease long ago (S-X8). It allows
 * that only in these cases:
 *
 * <ul>
 *   <li>The member of the work is dead or stops, or has not reached Redis in time, as {@link Reach} decides.
 *   <li>The new lease is an heir of that work.
 *   <li>An operator has freed the name, or the work has overlapped with other work before.
 *   <li>A rival whom the claim did not reach in time has got a lease, even an unused one, and so many nodes have
 *       recorded its release that the others are no quorum (S-X6).
 *   <li>The mode is {@code classic}.
 * </ul>
 *
 * <p>The workloads end a {@link Running} early when they abandon it, or at its limit.
 */
final class WorkReferee {

    /** Work whose member keeps others out. */
    final class Running {
        private final SimulatedClient process;
        private final Holding holding;
        private final Set<Resource> resources;

        /** The work that has lost its lease first, and of which this one is an heir; otherwise this one. */
        private final Running first;

        /** For each rival, the nodes that made their latest grant to it when this member was not in time. */
        private final Map<SimulatedClient, BitSet> missed = new HashMap<>();

        /** The nodes that have recorded the release of a rival for whom this member was not in time. */
        private final BitSet superseded = new BitSet();

        private boolean isExcused;

        private Running(SimulatedClient process, Holding holding, @Nullable Running inherited) {
            this.process = process;
            this.holding = holding;
            this.resources = holding.tokens().keySet();
            this.first = inherited == null ? this : inherited.first;
        }

        /** From now on others may begin. */
        void end() {
            if (running.remove(this) && !first.isExcused && !process.clock().isKilled() && !holding.isValid()) {
                figures.count(Figure.WORK_OUTLASTED_LEASE);
            }
        }

        private boolean concerns(Collection<Resource> names) {
            return !Collections.disjoint(resources, names);
        }

        private boolean wasInTimeFor(SimulatedClient rival) {
            return 2 * missed.getOrDefault(rival, new BitSet()).cardinality()
                    <= rival.links().size();
        }
    }

    private final Figures figures;
    private final Consumer<String> report;
    private final Reach reach;
    private final List<Running> running = new ArrayList<>();

    WorkReferee(VirtualTime time, Figures figures, Consumer<String> report) {
        this.figures = figures;
        this.report = report;
        this.reach = new Reach(time, figures);
    }

    /** Notes each grant to the process when the node makes it, because the reply may be late. */
    void watch(SimulatedClient rival) {
        for (int i = 0; i < rival.links().size(); i++) {
            int node = i;
            rival.links().get(node).whenGranted(resources -> {
                for (Running work : running) {
                    if (work.concerns(resources)) {
                        work.missed
                                .computeIfAbsent(rival, first -> new BitSet())
                                .set(node, !reach.isInTime(work.process, rival));
                    }
                }
            });
            rival.links().get(node).whenReleased(resources -> released(rival, node, resources));
        }
    }

    private void released(SimulatedClient rival, int node, List<Resource> resources) {
        for (Running work : running) {
            if (work.concerns(resources) && !work.wasInTimeFor(rival)) {
                work.superseded.set(node);
                boolean hasNoQuorum =
                        2 * work.superseded.cardinality() >= rival.links().size();
                work.first.isExcused |= hasNoQuorum && !work.holding.isValid();
            }
        }
    }

    /** Runs after every event. */
    void look() {
        reach.look();
    }

    void outage(ModelServer server, ModelOutage.Kind kind, long nanos) {
        reach.outage(server, kind, nanos);
    }

    /** An operator may remove the keys of this name now. */
    void mayBeFreed(Resource resource) {
        running.stream().filter(work -> work.resources.contains(resource)).forEach(work -> work.first.isExcused = true);
    }

    /** The process closes its engine, and does not wait for its work. */
    void stops(SimulatedClient process) {
        running.removeIf(work -> work.process.equals(process));
    }

    /** Judges a lease whose holder claims nothing. */
    void granted(SimulatedClient process, Holding holding) {
        judge(new Running(process, holding, null));
    }

    /** Judges the begin of work, and watches it until its end. */
    Running begins(SimulatedClient process, Holding holding, @Nullable Running inherited) {
        Running work = new Running(process, holding, inherited);
        work.first.isExcused |= process.redlock().options().takeover() == Takeover.CLASSIC;
        judge(work);
        running.add(work);
        return work;
    }

    private void judge(Running next) {
        running.removeIf(work -> work.process.clock().isKilled());
        for (Running work : running) {
            if (!work.concerns(next.resources) || work.first.equals(next.first)) {
                continue;
            }
            if (!work.first.isExcused
                    && !next.first.isExcused
                    && next.holding.isValid()
                    && work.wasInTimeFor(next.process)) {
                report.accept(next.process.redlock().options().memberId() + " begins beside the work of "
                        + work.process.redlock().options().memberId() + " on " + work.resources);
            }
            figures.count(Figure.WORK_OVERTAKEN);
            work.first.isExcused = true;
            next.first.isExcused = true;
        }
    }
}
