// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.leader;

import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.engine.CallAwaitedAtStop;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.apache.camel.CamelContext;
import org.apache.camel.cluster.CamelClusterEventListener;

/**
 * The calls of listeners that are under way on one member. A stopping context waits for them, because a
 * ClusteredRoutePolicy that starts a route and a stop that removes it take two of Camel's locks in opposite order
 * (CAMEL-24545). Thread-safe.
 */
public final class RunningListenerCalls {

    private record Call(Thread thread, boolean ofPolicy, CountDownLatch ended) {}

    private final Set<Call> running = ConcurrentHashMap.newKeySet();

    /**
     * Runs a call of a listener, and lists it meanwhile. The call itself must check whether the member is leaving, so
     * that a shutdown either prevents the call or waits for it.
     */
    void run(CamelClusterEventListener listener, Runnable task) {
        Call call = new Call(Thread.currentThread(), RouteNamespaces.isPolicyListener(listener), new CountDownLatch(1));
        running.add(call);
        try {
            task.run();
        } finally {
            running.remove(call);
            call.ended().countDown();
        }
    }

    /** Returns the calls that are under way now. */
    public List<CallAwaitedAtStop> underWay(CamelContext context) {
        return running.stream()
                .map(call -> new CallAwaitedAtStop(
                        context,
                        "the listener on thread '" + call.thread().getName() + "'",
                        () -> call.ended().getCount() == 0,
                        () -> Optional.of(call.thread())))
                .toList();
    }

    /**
     * Waits for the calls of ClusteredRoutePolicy without a timeout, because Camel's stop would wait for its lock
     * anyway.
     */
    public void awaitPolicies() {
        try {
            for (Call call : List.copyOf(running)) {
                if (call.ofPolicy() && !call.thread().equals(Thread.currentThread())) {
                    call.ended().await();
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
