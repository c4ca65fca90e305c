// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import io.camelredlock.component.internal.cluster.events.NamespaceWatch;
import io.camelredlock.component.internal.cluster.leader.ClusterViews;
import io.camelredlock.component.internal.cluster.leader.NamespaceElection;
import io.camelredlock.component.internal.cluster.service.ServiceLifecycle;
import io.camelredlock.component.internal.lock.common.ComponentLocks;
import io.camelredlock.component.internal.support.engine.CamelEngine;

/** Lets the tests in the feature folders reach the package-private parts of the public classes. */
public final class Internals {

    private Internals() {}

    public static ClusterViews viewsOf(RedlockClusterService service) {
        return service.views();
    }

    public static ServiceLifecycle lifecycleOf(RedlockClusterService service) {
        return service.lifecycle();
    }

    public static NamespaceElection electionOf(RedlockClusterView view) {
        return view.election();
    }

    public static ComponentLocks locksOf(RedlockComponent component) {
        return component.locks();
    }

    public static CamelEngine engineOf(RedlockComponent component) {
        return component.engine().get();
    }

    public static NamespaceWatch watchOf(RedlockComponent component, String namespace, Runnable changed) {
        return component.engine().watch(namespace, changed);
    }

    public static ManagedRedlockService mbeanOf(RedlockClusterService service) {
        return new ManagedRedlockService(service.views(), service.actions());
    }

    public static ManagedRedlockView mbeanOf(RedlockClusterView view) {
        return new ManagedRedlockView(view.election());
    }
}
