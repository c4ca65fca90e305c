// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ModelGroup;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Everything that determines one schedule.
 *
 * @param nodesForget whether nodes may lose their data, step their clocks and be replaced
 */
public record Plan(long seed, Takeover takeover, boolean nodesForget, Set<Extra> extras) {

    /** The plan with the faults that the mode tolerates. {@code extras} lists names; if it is empty, the seed draws them. */
    static Plan of(long seed, Takeover takeover, String extras) {
        Set<Extra> chosen = extras.isEmpty() ? Extra.draw(seed) : Extra.parse(extras);
        if (takeover != Takeover.GUARDED) {
            chosen.remove(Extra.HEALTHY_MAJORITY);
        } else if (chosen.contains(Extra.HEALTHY_MAJORITY)) {
            chosen.retainAll(Extra.SPARE_THE_MAJORITY);
        }
        return new Plan(seed, takeover, takeover != Takeover.CLASSIC, chosen);
    }

    /** Whether the schedule has this extra, and its nodes may lose data. */
    boolean risks(Extra extra) {
        return nodesForget && extras.contains(extra);
    }

    /** The first topology among the extras, or null if the clients are wired to their servers. */
    ModelGroup.@Nullable Kind topology() {
        if (risks(Extra.SENTINEL)) {
            return ModelGroup.Kind.SENTINEL;
        }
        if (risks(Extra.CLUSTER)) {
            return ModelGroup.Kind.CLUSTER;
        }
        if (risks(Extra.ADDRESS)) {
            return seed % 7 == 0 ? ModelGroup.Kind.ADDRESS_BY_DEFAULT : ModelGroup.Kind.ADDRESS;
        }
        return risks(Extra.UNUSED_SERVERS) ? ModelGroup.Kind.FIXED : null;
    }

    /** A client cannot detect a step on a server that it is not connected to, and S-D3 trusts the age of a marker. */
    boolean mayStepClocks() {
        ModelGroup.Kind kind = topology();
        return nodesForget
                && !extras.contains(Extra.HEALTHY_MAJORITY)
                && (kind == null
                        || kind == ModelGroup.Kind.FIXED
                        || (takeover == Takeover.STRICT && kind.hasWitnesses()));
    }

    /** Whether the schedule runs decisions of the Jedis module, which the tests of the core cannot reach. */
    public boolean needsRoutes() {
        return topology() != null || risks(Extra.EVICTIONS);
    }

    @Override
    public String toString() {
        return "seed " + seed + " in " + takeover + " with " + extras;
    }
}
