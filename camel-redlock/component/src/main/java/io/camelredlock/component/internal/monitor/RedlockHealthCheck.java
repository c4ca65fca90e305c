// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.monitor;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.camel.health.HealthCheckResultBuilder;
import org.apache.camel.impl.health.AbstractHealthCheck;

/**
 * Reports DOWN after one ttl without a quorum, and while the context stops. Leaders and followers are equally healthy.
 * A takeover wait leaves it UP, because it ends by itself and all members share it.
 */
final class RedlockHealthCheck extends AbstractHealthCheck {

    /** The Spring Boot starter has a bean of this name, because the overall health there often serves as liveness probe. */
    private static final String READINESS_ONLY = "redlockFailsOnlyReadiness";

    private final Supplier<? extends EngineReport> reports;
    private final Supplier<String> mode;
    private final EngineMonitor monitor;

    RedlockHealthCheck(
            String label, Supplier<? extends EngineReport> reports, Supplier<String> mode, EngineMonitor monitor) {
        super("camel", label.startsWith("redlock") ? label : "redlock-" + label);
        this.reports = reports;
        this.mode = mode;
        this.monitor = monitor;
    }

    /** Restarting the application does not repair Redis. */
    @Override
    public boolean isLiveness() {
        return false;
    }

    @Override
    protected void doCall(HealthCheckResultBuilder builder, Map<String, Object> options) {
        EngineReport report = reports.get();
        builder.details(report.asMap()).up();
        Map<String, List<String>> duplicates = monitor.duplicateJobs();
        if (!duplicates.isEmpty()) {
            builder.detail("duplicateJobs", duplicates);
        }
        if (report.engine().waitMillis() > 0) {
            builder.message(report.engine().waitMessage());
        } else if (report instanceof ServiceReport service
                && !service.idleRoutes().isEmpty()) {
            builder.message("this member leads, but these routes do not work: " + SafeText.line(service.idleRoutes()));
        }
        if (HealthCheckMode.parse(mode.get()) == HealthCheckMode.detailsOnly) {
            return;
        }
        boolean spared = options.get(CHECK_KIND) == Kind.ALL
                && getCamelContext().getRegistry().lookupByName(READINESS_ONLY) != null;
        State failed = spared ? State.UNKNOWN : State.DOWN;
        if (report.leaving()) {
            builder.message("the context is about to stop").state(failed);
        } else if (monitor.isQuorumMissing()) {
            builder.message("no quorum of nodes, so this member can hold no lock or leadership: "
                            + report.engine().nodes())
                    .state(failed);
        }
    }
}
