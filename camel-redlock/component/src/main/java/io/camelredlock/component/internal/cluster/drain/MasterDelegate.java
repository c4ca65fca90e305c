// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.drain;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.camel.Consumer;
import org.apache.camel.Route;
import org.apache.camel.StatefulService;
import org.apache.camel.cluster.CamelClusterEventListener;
import org.apache.camel.cluster.CamelClusterView;
import org.jspecify.annotations.Nullable;

/**
 * Shows the <i>delegate</i>: the real consumer of a {@code master:} route, which is created anew in each term. {@code
 * LeaderConsumer} implements this, and loads only if the application has camel-master.
 */
public interface MasterDelegate extends CamelClusterEventListener {

    /** Empty unless the route begins with a {@code master:} endpoint of our cluster service. */
    static Optional<MasterDelegate> of(Route route) {
        return route.getConsumer() instanceof MasterDelegate ours ? Optional.of(ours) : Optional.empty();
    }

    /**
     * The election calls this before its first event.
     *
     * @param takesWork whether this member leads, and no drain has begun
     * @param mayStartAtOnce whether the last leader has released, and the namespace has only {@code master:} routes
     */
    void join(BooleanSupplier takesWork, BooleanSupplier mayStartAtOnce);

    /** Begins or ends the term, or does nothing if that has happened. The end blocks until the delegate has stopped. */
    void leadershipChanged(boolean leads);

    /** The election calls this often. It replaces a delegate that has stopped amid its term, and never blocks. */
    void follow(long nowNanos);

    /** Null while the route is stopped. */
    @Nullable
    CamelClusterView view();

    /** Returns the delegate from its creation to the end of its stop, and otherwise null. */
    @Nullable
    Consumer delegate();

    /** The same, but null until its login has ended. Until then a suspension would block. */
    @Nullable
    Consumer connectedDelegate();

    /** Whether there is no delegate, or its stop has ended. */
    default boolean isDisconnected() {
        Consumer present = delegate();
        return present == null || (present instanceof StatefulService known && known.isStopped());
    }

    /** Whether a delegate is being created or logs in. */
    boolean isConnecting();

    /** Waits for at most this long while {@link #isConnecting}. */
    void awaitConnection(long nanos);

    /** Why the last start of this term has failed; null after one that has succeeded. */
    @Nullable
    Throwable startFailure();
}
