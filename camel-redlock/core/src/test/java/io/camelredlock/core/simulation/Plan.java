// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ModelGroup;
import java.util.Set;
import java.util.stream.Stream;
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
        return new Plan(seed, takeover, takeover != Takeover.CLASSIC, chosen);
    }

    /** The first topology among the extras, or null for independent servers. */
    ModelGroup.@Nullable Kind topology() {
        return Stream.of(ModelGroup.Kind.values())
                .filter(kind -> nodesForget && extras.contains(Extra.valueOf(kind.name())))
                .findFirst()
                .orElse(null);
    }

    /** Whether the schedule runs decisions of the Jedis module, which the tests of the core cannot reach. */
    public boolean needsRoutes() {
        return topology() != null;
    }

    @Override
    public String toString() {
        return "seed " + seed + " in " + takeover + " with " + extras;
    }
}
