// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.Resource;
import java.time.Duration;
import java.util.List;

/** Forces releases at random times. */
final class Operator implements SimulatedClient.Work {

    private final SimulatedClient process;
    private final List<Resource> resources;
    private boolean last;

    /** Each forced release picks one of these resources. */
    Operator(SimulatedClient process, List<Resource> resources) {
        this.process = process;
        this.resources = resources;
    }

    @Override
    public void begin() {
        process.later(this::force, 8_000);
    }

    private void force() {
        if (last) {
            return;
        }
        Resource drawn = resources.get(process.world().random().nextInt(resources.size()));
        Resource resource = drawn.equals(LockUser.LOCK) ? process.world().lock() : drawn;
        process.world().figures().count(Figures.Figure.FORCED_RELEASE);
        Runnable over = process.world().referee().removing(resource, process.clock());
        process.ask("a forced release", Duration.ZERO, () -> process.redlock().forceReleaseAsync(resource))
                .whenComplete((removed, failure) -> {
                    over.run();
                    begin();
                });
    }

    @Override
    public void wantOnceMore() {
        last = true;
    }

    @Override
    public String missing() {
        return "";
    }
}
