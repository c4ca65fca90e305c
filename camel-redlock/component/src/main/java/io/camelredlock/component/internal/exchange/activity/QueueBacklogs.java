// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.activity;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.camelredlock.component.internal.cluster.drain.MasterRouteShutdown;
import io.camelredlock.component.internal.support.camel.ContextPlugins;
import io.camelredlock.component.internal.support.camel.SedaQueues;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.support.service.ServiceHelper;
import org.jspecify.annotations.Nullable;

/**
 * Knows which exchanges of a context wait in a {@code seda:} queue that a started route reads. They are work to come,
 * unlike those that a queue has dropped or that nobody takes. Thread-safe.
 *
 * <p>Each lease of a backlog asks at each extension, on the engine's timer. A search of the queue for each would grow
 * with the square of the backlog, so they share one look for a second.
 */
final class QueueBacklogs {

    private static final long LOOK_LASTS_NANOS = Duration.ofSeconds(1).toNanos();

    private record Look(long atNanos, Set<Object> waiting) {}

    /** It is weak, so that the last look keeps no finished exchange in the heap. */
    @GuardedBy("this")
    private WeakReference<@Nullable Look> latest = new WeakReference<>(null);

    private QueueBacklogs() {}

    static boolean willDeliver(Exchange queued, long nowNanos) {
        CamelContext context = queued.getContext();
        return ContextPlugins.once(context, QueueBacklogs.class, QueueBacklogs::new)
                .waitingIn(context, nowNanos)
                .contains(queued);
    }

    private synchronized Set<Object> waitingIn(CamelContext context, long nowNanos) {
        Look look = latest.get();
        if (look == null || nowNanos - look.atNanos() >= LOOK_LASTS_NANOS) {
            look = new Look(nowNanos, read(context));
            latest = new WeakReference<>(look);
        }
        return look.waiting();
    }

    private static Set<Object> read(CamelContext context) {
        Set<Object> waiting = Collections.newSetFromMap(new IdentityHashMap<>());
        context.getRoutes().stream()
                .filter(route -> SedaQueues.hasBacklog(route.getEndpoint())
                        && ServiceHelper.isStarted(MasterRouteShutdown.consumerOf(route)))
                .forEach(route -> waiting.addAll(SedaQueues.backlogOf(route.getEndpoint())));
        return waiting;
    }
}
