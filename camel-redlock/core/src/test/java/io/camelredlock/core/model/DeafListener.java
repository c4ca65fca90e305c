// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.Resource;
import io.camelredlock.core.spi.Node;
import io.camelredlock.core.spi.NodeListener;

/** The listener of a node that no engine has started yet. */
final class DeafListener implements NodeListener {
    @Override
    public void available(Node node) {}

    @Override
    public void released(Node node, Resource resource) {}

    @Override
    public void watching(Node node, Resource resource) {}
}
