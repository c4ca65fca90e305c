// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.routes;

import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.camel.cluster.CamelClusterView;
import org.apache.camel.util.function.ThrowingRunnable;

/**
 * Counts the users of each view. When a service restarts, Camel also starts its released views, which could then win a
 * leadership that no route uses. Thread-safe.
 *
 * <p>No Camel release up to 4.22 makes this unnecessary.
 */
public final class ViewReferences {

    private final Map<CamelClusterView, Integer> counts = new ConcurrentHashMap<>();

    public synchronized CamelClusterView retain(Callable<CamelClusterView> getView) throws Exception {
        CamelClusterView view = getView.call();
        counts.merge(view, 1, Integer::sum);
        return view;
    }

    public synchronized void release(CamelClusterView view, ThrowingRunnable<Exception> releaseView) throws Exception {
        releaseView.run();
        counts.computeIfPresent(view, (released, count) -> count > 1 ? count - 1 : null);
    }

    public synchronized void startViewsInUse() {
        counts.keySet().forEach(CamelClusterView::start);
    }
}
