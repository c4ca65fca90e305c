// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.routes;

import io.camelredlock.benchmarks.routes.RouteMember.Service;

/**
 * Hears when a member's process starts and ends. Only Camel's Kubernetes service needs that; the others notice it
 * themselves.
 */
public interface Platform extends AutoCloseable {

    static Platform of(Service service, String address) {
        return switch (service) {
            case KUBERNETES, KUBERNETES_LEASE_3_S -> new KubernetesPods(address);
            default -> new Platform() {};
        };
    }

    default void started(long pid) {}

    default void ended(long pid) {}

    @Override
    default void close() {}
}
