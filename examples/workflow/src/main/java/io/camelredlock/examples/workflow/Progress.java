// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.workflow;

import java.util.List;

/** The state that the database has for a step whose lock has not come straight from the step before it. */
enum Progress {
    /** The step has not run yet. */
    DUE,
    /** An earlier attempt wrote the step and then failed. Its rollback took back the message to the next step. */
    WRITTEN,
    /** The run is complete, or another run has taken the order over while the lock was free. */
    OBSOLETE;

    static Progress of(Entry step, List<Entry> history) {
        List<Entry> ofOrder = history.stream()
                .filter(entry -> entry.order().equals(step.order()))
                .toList();
        List<String> written = ofOrder.stream()
                .filter(entry -> entry.run().equals(step.run()))
                .map(Entry::step)
                .toList();
        if (written.isEmpty()) {
            return DUE;
        }
        if (written.equals(Verdict.STEPS) || !ofOrder.getLast().run().equals(step.run())) {
            return OBSOLETE;
        }
        return written.contains(step.step()) ? WRITTEN : DUE;
    }
}
