// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.Resource;
import io.camelredlock.core.spi.Node;
import io.camelredlock.core.spi.NodeListener;

/** Delegates to another node. Tests override single methods. */
public interface ForwardingNode extends Node {

    Node link();

    @Override
    default String name() {
        return link().name();
    }

    @Override
    default void start(NodeListener listener) {
        link().start(listener);
    }

    @Override
    default void watch(Resource resource) {
        link().watch(resource);
    }

    @Override
    default void unwatch(Resource resource) {
        link().unwatch(resource);
    }

    @Override
    default String condition() {
        return link().condition();
    }

    @Override
    default boolean hasOwnKeys() {
        return link().hasOwnKeys();
    }

    @Override
    default void confirmSoon() {
        link().confirmSoon();
    }

    @Override
    default void close() {
        link().close();
    }
}
