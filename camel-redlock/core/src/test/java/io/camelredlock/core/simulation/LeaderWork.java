// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.LeaderElection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The steps of one candidate's terms. A step goes on after its term was lost, often beyond the limit of S-X7. */
final class LeaderWork {

    private final SimulatedClient process;
    private final Duration ttl;
    private final Duration limit;
    private final List<WorkReferee.Running> steps = new ArrayList<>();

    LeaderWork(SimulatedClient process, LeaderElection election) {
        this.process = process;
        this.ttl = process.redlock().options().ttl();
        this.limit = ttl.multipliedBy(4);
        election.keepOthersOutWhile(() -> !steps.isEmpty(), limit);
    }

    void begin(Holding term) {
        steps.add(process.world().referee().work().begins(process, term, null));
    }

    /** The term has ended against the member's will, up to one ttl before the member could notice. */
    void outlastTerm() {
        for (WorkReferee.Running step : steps) {
            process.world().time().schedule(step::end, limit.minus(ttl).toNanos());
            process.later(() -> end(step), (int) (5 * ttl.toMillis()));
        }
    }

    void endAll() {
        List.copyOf(steps).forEach(this::end);
    }

    private void end(WorkReferee.Running step) {
        step.end();
        steps.remove(step);
    }
}
