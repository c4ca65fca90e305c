// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster;

import io.camelredlock.component.internal.routes.NamespaceRoutes;
import io.camelredlock.core.Ticker;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.camel.cluster.CamelClusterEventListener;

/**
 * The calls of listeners that are under way on one member. A stopping context waits for them, because a
 * ClusteredRoutePolicy that starts a route and a stop that removes it take two of Camel's locks in opposite order
 * (CAMEL-24545). Thread-safe.
 */
final class ListenerCalls {

    private record Call(Thread thread, boolean ofPolicy, CountDownLatch ended) {}

    private final Set<Call> running = ConcurrentHashMap.newKeySet();

    /** The call must check whether the member is leaving. So a shutdown either prevents the call or waits for it. */
    void run(CamelClusterEventListener listener, Runnable task) {
        Call call = new Call(Thread.currentThread(), NamespaceRoutes.isPolicyListener(listener), new CountDownLatch(1));
        running.add(call);
        try {
            task.run();
        } finally {
            running.remove(call);
            call.ended().countDown();
        }
    }

    /**
     * Waits for the calls on other threads. The timeout does not apply to a ClusteredRoutePolicy, because Camel's stop
     * would wait for its lock anyway.
     */
    void await(Duration timeout, Ticker ticker) {
        long end = ticker.nanos() + timeout.toNanos();
        try {
            for (Call call : List.copyOf(running)) {
                if (!call.thread().equals(Thread.currentThread())) {
                    call.ended().await(call.ofPolicy() ? Long.MAX_VALUE : end - ticker.nanos(), TimeUnit.NANOSECONDS);
                }
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
