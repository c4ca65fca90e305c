// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.monitor;

import java.util.Map;

/**
 * The snapshot that the health check and the MBean show of a {@code redlock:} component that has its own engine. A
 * component that shares the engine of a cluster service has no such report, because the {@link ServiceReport} covers
 * that engine.
 *
 * @param held the number of held locks
 * @param waiting the number of running acquisitions
 */
public record ComponentReport(EngineState engine, int held, int waiting) implements EngineReport {

    @Override
    public Map<String, Object> asMap() {
        Map<String, Object> map = engine.asMap();
        map.put("held", held);
        map.put("waiting", waiting);
        return map;
    }

    /** Omits the component's name, which only the context knows. */
    @Override
    public String toString() {
        return engine.describe(", locks held " + held + ", waited for " + waiting);
    }
}
