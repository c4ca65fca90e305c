// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.service;

import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.camel.cluster.CamelClusterView;
import org.apache.camel.util.function.ThrowingRunnable;

/**
 * Counts how many routes and other callers use each view of one cluster service, so that a restart starts only the
 * views in use. Any other could win a leadership that no route uses. Thread-safe.
 */
public final class ViewUsers {

    private final Map<CamelClusterView, Integer> users = new ConcurrentHashMap<>();

    public synchronized CamelClusterView retain(Callable<CamelClusterView> getView) throws Exception {
        CamelClusterView view = getView.call();
        users.merge(view, 1, Integer::sum);
        return view;
    }

    public synchronized void release(CamelClusterView view, ThrowingRunnable<Exception> releaseView) throws Exception {
        releaseView.run();
        users.computeIfPresent(view, (_, count) -> count > 1 ? count - 1 : null);
    }

    /**
     * Starts only the views that have users. When a service restarts, Camel up to 4.22 would also start its released
     * views, which could win a leadership that no route uses.
     */
    synchronized void startViewsInUse() {
        users.keySet().forEach(CamelClusterView::start);
    }
}
