// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.monitor;

import java.util.Map;

/**
 * A snapshot of an engine and its owner, for operators. It lets the health check and the other reports treat a cluster
 * service and a component alike. Contains no secrets.
 */
public interface EngineReport {

    EngineState engine();

    Map<String, Object> asMap();

    /** Whether the context is about to stop. */
    default boolean leaving() {
        return false;
    }
}
