// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.spi;

import io.camelredlock.core.Resource;

/** Receives the notifications of a node, on the node's threads. Its methods must return at once. */
public interface NodeListener {

    /** The node has connected or recovered, and votes. */
    void available(Node node);

    /** The node has refused a command for a reason that applies to every grant, such as a full disk. */
    default void refusing(Node node) {}

    /** Somebody released the resource on this node. */
    void released(Node node, Resource resource);

    /** Somebody released the resource, and the node has notified this many engines, including ours. */
    default void released(Node node, Resource resource, int waiters) {
        released(node, resource);
    }

    /** The node granted a watched resource. This notification is optional; it saves waiters a futile attempt. */
    default void taken(Node node, Resource resource, Answer.Present grant) {}

    /** The subscription to the resource has started. It may have missed a release just before. */
    void watching(Node node, Resource resource);

    /**
     * Reports a routine check of the node's data and clock. An idle node reports one at least every quarter of {@code
     * maxTtl}, so that the engine can trust its first grant.
     */
    default void observed(Node node, Evidence evidence) {}
}
