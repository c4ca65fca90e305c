// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import io.camelredlock.component.internal.admin.monitor.ManagedLocks;
import io.camelredlock.component.internal.admin.monitor.NamespaceReport;
import io.camelredlock.component.internal.admin.monitor.OperatorActionLog;
import io.camelredlock.component.internal.cluster.leader.ClusterViews;
import io.camelredlock.component.internal.cluster.operate.ClusterActions;
import java.util.List;
import java.util.Map;
import org.apache.camel.api.management.ManagedAttribute;
import org.apache.camel.api.management.ManagedOperation;
import org.apache.camel.api.management.ManagedResource;
import org.jspecify.annotations.Nullable;

/** The MBean of a cluster service. Thread-safe. */
@ManagedResource(description = "Redlock cluster service")
public final class ManagedRedlockService {

    private final ClusterViews service;
    private final ClusterActions actions;

    ManagedRedlockService(ClusterViews service, ClusterActions actions) {
        this.service = service;
        this.actions = actions;
    }

    @ManagedAttribute(description = "The id of this member")
    public String getMemberId() {
        return service.report().engine().member();
    }

    @ManagedAttribute(description = "The state of the service")
    public String getState() {
        return service.status().name();
    }

    @ManagedAttribute(description = "Whether enough nodes can grant locks now")
    public boolean isQuorum() {
        return service.report().engine().quorum();
    }

    @ManagedAttribute(description = "Whether the context is about to stop")
    public boolean isLeaving() {
        return service.member().isLeaving();
    }

    @ManagedAttribute(description = "The state of each node: ok, or the reason why it cannot grant locks")
    public Map<String, String> getNodes() {
        return service.report().engine().nodes();
    }

    @ManagedAttribute(description = "Why a new holder has to wait now, and for how long; empty if none has to")
    public String getTakeoverWait() {
        return service.report().engine().waitMessage();
    }

    @ManagedAttribute(description = "How long every new holder has to wait now, in ms")
    public long getTakeoverWaitMillis() {
        return service.report().engine().waitMillis();
    }

    @ManagedAttribute(
            description = "The number of callers that gave up, because a takeover wait exceeded their timeout")
    public long getTakeoverPending() {
        return service.report().engine().takeoverPending();
    }

    @ManagedAttribute(description = "All namespaces that this member has used")
    public List<String> getNamespaces() {
        return service.namespaces();
    }

    @ManagedAttribute(description = "How many namespaces each member should lead; empty unless balance is set")
    public Map<String, Integer> getShares() {
        return service.report().shares();
    }

    @ManagedAttribute(description = "The namespaces this member leads now")
    public List<String> getLeading() {
        return service.report().namespaces().stream()
                .filter(namespace -> namespace.role() == NamespaceReport.Role.LEADER)
                .map(NamespaceReport::namespace)
                .toList();
    }

    @ManagedAttribute(description = "The paused namespaces and jobs, with reason, author, start and end")
    public List<Map<String, Object>> getPauses() {
        return service.report().pausesAsMaps();
    }

    @ManagedOperation(
            description = "Pauses a namespace or job on all members. Arguments: name, reason, duration (may be empty)")
    public String pause(String name, String reason, @Nullable String duration) {
        return ManagedLocks.withJdkFailure(
                () -> actions.pauses(OperatorActionLog.JMX).pause(name, reason, duration));
    }

    @ManagedOperation(description = "Ends the pause of this name on all members")
    public String resume(String name) {
        return ManagedLocks.withJdkFailure(
                () -> actions.pauses(OperatorActionLog.JMX).resume(name));
    }

    @ManagedOperation(description = "Asks Redis whether the work of this name has stopped on all members")
    public Map<String, Object> pauseStatus(String name) {
        return ManagedLocks.withJdkFailure(
                () -> actions.pauses(OperatorActionLog.JMX).status(name));
    }

    @ManagedOperation(
            description = "Has a member resign, abandon, disable or enable. Arguments: member, action, namespace")
    public String relay(String member, String action, String namespace) {
        return ManagedLocks.withJdkFailure(() -> actions.relay(member, action, namespace, OperatorActionLog.JMX));
    }
}
