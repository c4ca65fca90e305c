// SPDX-License-Identifier: Apache-2.0
package org.apache.camel.impl.cluster;

import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.camel.CamelContext;
import org.apache.camel.Route;
import org.apache.camel.cluster.CamelClusterEventListener;
import org.apache.camel.cluster.CamelClusterMember;
import org.apache.camel.cluster.CamelClusterService;
import org.apache.camel.cluster.CamelClusterView;
import org.apache.camel.spi.CamelEvent;
import org.apache.camel.support.RoutePolicySupport;
import org.apache.camel.support.SimpleEventNotifierSupport;
import org.apache.camel.support.cluster.ClusterServiceHelper;
import org.apache.camel.support.cluster.ClusterServiceSelectors;
import org.apache.camel.util.function.ThrowingFunction;

/**
 * A test double of the policy that Camel has since CAMEL-25062. It stands before the jar of 4.22 on the class path, and
 * has the names of the class and of the fields that the library reads.
 *
 * <p>Its listener returns at once. One thread of the policy then reads the view, and starts or stops the routes in
 * turn.
 */
public final class ClusteredRoutePolicy extends RoutePolicySupport {

    private final String namespace;
    private final ThrowingFunction<CamelContext, CamelClusterService, Exception> services;
    private final ExecutorService leadershipExecutor = new ThreadPoolExecutor(
            0, 1, 1, TimeUnit.SECONDS, new ArrayBlockingQueue<>(1), new ThreadPoolExecutor.DiscardPolicy());
    private final CamelClusterLeadershipListener listener = new CamelClusterLeadershipListener();
    private final Set<Route> routes = new CopyOnWriteArraySet<>();

    /** The routes that should run on a leader, and do not run now. */
    private final Set<Route> waiting = new CopyOnWriteArraySet<>();

    private volatile CamelContext context;
    private volatile CamelClusterView view;
    private volatile boolean isLeader;
    private volatile boolean isContextUp;

    private ClusteredRoutePolicy(
            String namespace, ThrowingFunction<CamelContext, CamelClusterService, Exception> services) {
        this.namespace = namespace;
        this.services = services;
    }

    public static ClusteredRoutePolicy forNamespace(String namespace) {
        return forNamespace(ClusterServiceSelectors.DEFAULT_SELECTOR, namespace);
    }

    public static ClusteredRoutePolicy forNamespace(CamelClusterService service, String namespace) {
        return new ClusteredRoutePolicy(namespace, any -> service);
    }

    public static ClusteredRoutePolicy forNamespace(CamelClusterService.Selector selector, String namespace) {
        return new ClusteredRoutePolicy(
                namespace, camel -> ClusterServiceHelper.mandatoryLookupService(camel, selector));
    }

    public boolean isLeader() {
        return isLeader;
    }

    @Override
    public void onInit(Route route) {
        if (!Boolean.FALSE.equals(route.isAutoStartup())) {
            waiting.add(route);
        }
        route.setAutoStartup(false);
        routes.add(route);
        try {
            if (view == null) {
                join(route.getCamelContext());
            }
        } catch (Exception failed) {
            throw new IllegalStateException(failed);
        }
        if (isContextUp && isLeader && waiting.remove(route)) {
            route.setAutoStartup(true);
        }
    }

    private void join(CamelContext camel) throws Exception {
        context = camel;
        isContextUp = camel.isStarted();
        camel.getManagementStrategy().addEventNotifier(new SimpleEventNotifierSupport() {
            @Override
            public void notify(CamelEvent event) {
                if (event.getType() == CamelEvent.Type.CamelContextStarted) {
                    isContextUp = true;
                    queueTask();
                }
            }
        });
        CamelClusterView joined = services.apply(camel).getView(namespace);
        joined.addEventListener(listener);
        view = joined;
        isLeader = joined.getLocalMember().isLeader();
    }

    @Override
    public void onRemove(Route route) {
        waiting.remove(route);
        if (routes.remove(route) && routes.isEmpty()) {
            CamelClusterView left = view;
            view = null;
            isLeader = false;
            left.removeEventListener(listener);
            try {
                left.getClusterService().releaseView(left);
            } catch (Exception failed) {
                handleException(failed);
            }
        }
    }

    private void queueTask() {
        if (view != null) {
            leadershipExecutor.execute(this::followView);
        }
    }

    private void followView() {
        CamelClusterView present = view;
        if (present == null || !isContextUp || context.isStopping() || context.isStopped()) {
            return;
        }
        boolean led = isLeader;
        isLeader = present.getLocalMember().isLeader();
        try {
            for (Route route : routes) {
                if (isLeader && waiting.contains(route)) {
                    startRoute(route);
                    waiting.remove(route);
                } else if (led
                        && !isLeader
                        && context.getRouteController()
                                .getRouteStatus(route.getId())
                                .isStoppable()) {
                    stopRoute(route);
                    waiting.add(route);
                }
            }
        } catch (Exception failed) {
            handleException(failed);
        }
    }

    private final class CamelClusterLeadershipListener implements CamelClusterEventListener.Leadership {

        @Override
        public void leadershipChanged(CamelClusterView changed, CamelClusterMember leader) {
            queueTask();
        }
    }
}
