// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.monitor;

import java.util.Map;
import java.util.stream.Collectors;

/** A snapshot of an engine and its owner, for operators. Contains no secrets. */
public interface EngineReport {

    /** The state of each node: {@code ok}, or the reason why it does not vote. */
    Map<String, String> nodes();

    Map<String, Object> asMap();

    /** Whether the context is about to stop. */
    default boolean leaving() {
        return false;
    }

    default String nodeLines() {
        return nodes().entrySet().stream()
                .map(node -> "  node " + node.getKey() + ": " + node.getValue() + "\n")
                .collect(Collectors.joining());
    }
}
