// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.spi;

import java.util.List;
import java.util.stream.Stream;

/**
 * The nodes of an engine, and the previous nodes while the list changes. A lock then needs a majority of each list
 * (S-N3). Immutable.
 *
 * @param nodes the configured list; at least one node
 * @param previous the list that other members may still use, or empty; a node in both lists is the same object
 */
public record NodeLists(List<Node> nodes, List<Node> previous) {

    public NodeLists {
        nodes = List.copyOf(nodes);
        previous = List.copyOf(previous);
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("nodes must name at least one node");
        }
    }

    /** Creates a list that is not changing. */
    public static NodeLists of(List<? extends Node> nodes) {
        return new NodeLists(List.copyOf(nodes), List.of());
    }

    /** Returns each node once, the configured ones first. */
    public List<Node> all() {
        return Stream.concat(nodes.stream(), previous.stream()).distinct().toList();
    }
}
