// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.monitor;

import io.camelredlock.component.internal.support.options.HealthCheckMode;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.camel.health.HealthCheckResultBuilder;
import org.apache.camel.impl.health.AbstractHealthCheck;

/**
 * The health check of an engine. By default it reports DOWN until the member has first reached a quorum, so a release
 * with a wrong address stalls, and an outage takes no running member away. The mode {@code readiness} instead reports
 * DOWN after one ttl without a quorum. Both do while the context stops. Leaders and followers are equally healthy. A
 * takeover wait leaves it UP, because it ends by itself and all members share it.
 */
final class RedlockHealthCheck extends AbstractHealthCheck {

    /**
     * With a bean of this name, the check fails only for a caller that passes the same name as an option. So on Spring
     * Boot it fails the starter's own indicator, and none of Camel's, which may serve a liveness probe.
     */
    private static final String READINESS_ONLY = "redlockFailsOnlyReadiness";

    private final Supplier<? extends EngineReport> reports;
    private final Supplier<String> mode;
    private final Supplier<Optional<OpenEngine>> opened;
    private volatile boolean hasStarted;

    /** An engine that {@code isLate} joins a running application, and must not take that out of the load balancer. */
    RedlockHealthCheck(
            String label,
            Supplier<? extends EngineReport> reports,
            Supplier<String> mode,
            Supplier<Optional<OpenEngine>> opened,
            boolean isLate) {
        super("camel", label.startsWith("redlock") ? label : "redlock-" + label);
        this.reports = reports;
        this.mode = mode;
        this.opened = opened;
        this.hasStarted = isLate;
    }

    /** This is no liveness check, because restarting the application does not repair Redis. */
    @Override
    public boolean isLiveness() {
        return false;
    }

    @Override
    protected void doCall(HealthCheckResultBuilder builder, Map<String, Object> options) {
        HealthCheckMode chosen = HealthCheckMode.parse(mode.get());
        Optional<QuorumWatch> quorum = opened.get().map(OpenEngine::quorum);
        if (chosen == HealthCheckMode.startup && !hasStarted) {
            quorum.ifPresent(QuorumWatch::awaitFirstConnections);
        }
        // Ask this first, so that the report is not older than an UP.
        if (quorum.filter(QuorumWatch::hasStarted).isPresent()) {
            hasStarted = true;
        }
        boolean isStarting = !hasStarted;
        EngineReport report = reports.get();
        builder.details(report.asMap()).up();
        opened.get()
                .map(open -> open.engine().jobs().duplicates())
                .filter(duplicates -> !duplicates.isEmpty())
                .ifPresent(duplicates -> builder.detail("duplicateJobs", duplicates));
        remark(report).ifPresent(builder::message);
        boolean fails = switch (chosen) {
            case startup -> isStarting || report.leaving();
            case readiness -> quorum.filter(QuorumWatch::isMissing).isPresent() || report.leaving();
            case detailsOnly -> false;
        };
        if (fails) {
            builder.state(stateOfFailure(options));
        }
    }

    /** A spared probe of readiness gets UP, because Camel takes UNKNOWN there for a failure. */
    private State stateOfFailure(Map<String, Object> options) {
        if (options.containsKey(READINESS_ONLY)
                || getCamelContext().getRegistry().lookupByName(READINESS_ONLY) == null) {
            return State.DOWN;
        }
        return options.get(CHECK_KIND) == Kind.ALL ? State.UNKNOWN : State.UP;
    }

    private static Optional<String> remark(EngineReport report) {
        EngineState engine = report.engine();
        if (report.leaving()) {
            return Optional.of("the context is about to stop");
        }
        if (!engine.isOpen()) {
            return Optional.of("this member has not connected to Redis yet. Camel is still starting it.");
        }
        if (!engine.quorum()) {
            return Optional.of("no quorum of nodes, so this member can hold no lock or leadership: " + engine.nodes());
        }
        if (engine.waitMillis() > 0) {
            return Optional.of(engine.waitMessage());
        }
        if (report instanceof ServiceReport service && !service.idleRoutes().isEmpty()) {
            return Optional.of(
                    "this member leads, but these routes do not work: " + SafeText.line(service.idleRoutes()));
        }
        return Optional.empty();
    }
}
