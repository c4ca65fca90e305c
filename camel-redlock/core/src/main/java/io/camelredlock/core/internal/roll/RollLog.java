// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.roll;

import java.time.Duration;
import java.util.EnumSet;
import java.util.OptionalLong;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells operators why this member takes no locks during a {@link RollCall}: it logs once what delays the roll call, and
 * then its end. Thread-safe.
 */
final class RollLog {

    private static final Logger LOG = LoggerFactory.getLogger(RollLog.class);

    /** Most roll calls end sooner, and need no warning. */
    private static final long USUAL_NANOS = Duration.ofSeconds(4).toNanos();

    private final String node;
    private final Set<RollCallOutlook.Phase> logged = EnumSet.noneOf(RollCallOutlook.Phase.class);
    private OptionalLong sinceNanos = OptionalLong.empty();

    RollLog(String node) {
        this.node = node;
    }

    synchronized void saw(RollCallOutlook outlook, long nowNanos) {
        long startNanos = sinceNanos.orElse(nowNanos);
        RollCallOutlook.Phase phase = outlook.phase();
        if (phase == RollCallOutlook.Phase.OPEN && sinceNanos.isPresent()) {
            LOG.info(
                    "Node {}: the roll call has ended after {} ms, and this member takes locks",
                    node,
                    (nowNanos - startNanos) / 1_000_000);
            logged.clear();
        } else if (phase == RollCallOutlook.Phase.RUNNING && nowNanos - startNanos > USUAL_NANOS && logged.add(phase)) {
            LOG.warn(outlook.delay(node).message());
        } else if (phase == RollCallOutlook.Phase.FALLEN_BACK && logged.add(phase)) {
            LOG.info(outlook.delay(node).message());
        }
        sinceNanos = phase == RollCallOutlook.Phase.OPEN ? OptionalLong.empty() : OptionalLong.of(startNanos);
    }
}
