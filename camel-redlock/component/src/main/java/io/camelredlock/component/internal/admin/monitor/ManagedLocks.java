// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.monitor;

import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.core.RedlockException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.camel.CamelContext;
import org.apache.camel.api.management.ManagedAttribute;
import org.apache.camel.api.management.ManagedOperation;
import org.apache.camel.api.management.ManagedResource;

/**
 * The MBean through which an operator sees the locks and jobs of one engine, frees a stuck lock, or runs a tick again.
 * It uses only types of the JDK, which every JMX client has. Thread-safe.
 */
@ManagedResource(description = "Locks of a Redlock engine")
public final class ManagedLocks {

    private final CamelContext context;
    private final OperatorActions actions;

    ManagedLocks(CamelContext context, CamelEngine engine) {
        this.context = context;
        this.actions = new OperatorActions(engine.redlock(), engine.jobs(), OperatorActionLog.JMX);
    }

    @ManagedAttribute(description = "The 100 oldest locks of this member, with grant, age, token, route and waiters")
    public List<Map<String, Object>> getLocks() {
        return HeldLocksReport.of(context, actions.redlock()).asMaps();
    }

    @ManagedOperation(description = "Asks Redis who holds the lock of this name, and under which grant")
    public Map<String, Object> holder(String name) {
        return withJdkFailure(() -> actions.holder(name));
    }

    @ManagedOperation(description = "Asks Redis for at most this many held locks of all members; needs SCAN")
    public Map<String, Object> list(int limit) {
        return withJdkFailure(() -> actions.list(limit));
    }

    @ManagedOperation(description = "Frees the lock of this name (first argument) if it still has this grant (second)")
    public String free(String name, String grant) {
        return withJdkFailure(() -> actions.free(name, grant));
    }

    @ManagedAttribute(description = "The scheduled jobs, with latest finished tick, outcome, runner and next due time")
    public List<Map<String, Object>> getJobs() {
        return OperatorActions.jobsOf(actions.jobs());
    }

    @ManagedOperation(description = "Runs the latest tick of the job of this name again, on one member")
    public String runAgain(String name) {
        return withJdkFailure(() -> actions.runAgain(name));
    }

    /** Runs an operation of an MBean, and turns a failure of Redis into an exception that every client knows. */
    @SuppressWarnings("UnusedException") // a remote client could not load the class of the cause
    public static <T> T withJdkFailure(Supplier<T> action) {
        try {
            return action.get();
        } catch (RedlockException failed) {
            throw new IllegalStateException(failed.getMessage());
        }
    }
}
