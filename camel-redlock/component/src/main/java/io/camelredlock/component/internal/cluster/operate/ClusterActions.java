// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.operate;

import io.camelredlock.component.internal.admin.monitor.OperatorActionLog;
import io.camelredlock.component.internal.cluster.leader.ClusterViews;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Adds pauses and the {@link ActionRelay} to a cluster service that has the option {@code clusterActions}. Thread-safe.
 *
 * <p>An operator's order goes through {@link PauseActions} into the engine's list of pauses. Elections and jobs ask
 * that list themselves: a paused namespace drains as if it were disabled, and a paused job skips its ticks. On each
 * member, a {@link PauseWatch} then writes a {@link PauseReceipt}. Redis announces a new receipt, so the others read
 * the list at once and need not wait for their next poll. The status says {@code paused} when every member's receipt
 * confirms the pauses and names no work, nobody holds the lease, and Redis cannot have forgotten a holder. Exclusion
 * depends on none of this.
 */
public final class ClusterActions {

    private record Started(CamelEngine engine, ClusterViews views, ActionRelay relay) {}

    private volatile @Nullable Started started;

    /** Call this before any election or job uses the engine. Everything ends when the engine closes. */
    public void start(CamelEngine engine, ClusterViews views) {
        ActionRelay relay = new ActionRelay(engine, views);
        new PauseWatch(engine, views).start();
        relay.start();
        started = new Started(engine, views, relay);
    }

    public PauseActions pauses(OperatorActionLog log) {
        Started open = require(log);
        return new PauseActions(open.engine(), open.views(), log);
    }

    public String relay(String member, String action, String namespace, OperatorActionLog log) {
        return require(log).relay().ask(member, action, namespace, log);
    }

    private Started require(OperatorActionLog log) {
        return Optional.ofNullable(started)
                .filter(last -> last.views().member().engineIfOpen().equals(Optional.of(last.engine())))
                .orElseThrow(() -> refusal(log));
    }

    /** Refuses a request to a member that lacks the option. */
    public static IllegalStateException refusal(OperatorActionLog log) {
        return log.refused(
                "This request needs a running cluster service with clusterActions=true. Set that option on all members.");
    }
}
