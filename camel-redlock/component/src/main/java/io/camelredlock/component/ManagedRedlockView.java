// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import io.camelredlock.component.internal.admin.monitor.OperatorActionLog;
import io.camelredlock.component.internal.cluster.leader.NamespaceElection;
import io.camelredlock.component.internal.cluster.operate.NamespaceActions;
import java.util.List;
import org.apache.camel.api.management.ManagedAttribute;
import org.apache.camel.api.management.ManagedOperation;
import org.apache.camel.api.management.ManagedResource;

/** The MBean of one namespace. Thread-safe. */
@ManagedResource(description = "Redlock cluster view")
public final class ManagedRedlockView {

    private final NamespaceElection election;
    private final NamespaceActions actions;

    ManagedRedlockView(NamespaceElection election) {
        this.election = election;
        this.actions = new NamespaceActions(election, OperatorActionLog.JMX);
    }

    @ManagedAttribute(description = "The namespace")
    public String getNamespace() {
        return election.namespace();
    }

    @ManagedAttribute(description = "The id of this member")
    public String getMemberId() {
        return election.view().getLocalMember().getId();
    }

    @ManagedAttribute(description = "The id of the leader; empty if unknown")
    public String getLeaderId() {
        return election.report().leader();
    }

    @ManagedAttribute(description = "How long the leader has led, as far as this member has seen, in ms")
    public long getLeaderAgeMillis() {
        return election.report().leaderAgeMillis();
    }

    @ManagedAttribute(description = "leader, follower, leaving, disabled, paused or idle")
    public String getRole() {
        return election.report().role().word();
    }

    @ManagedAttribute(description = "The fencing token of this member's leadership; 0 if it has none")
    public long getFencingToken() {
        return election.report().fencingToken();
    }

    @ManagedAttribute(description = "How long this member may lead without another extension, in ms")
    public long getValidityMillis() {
        return election.report().validityMillis();
    }

    @ManagedAttribute(description = "The number of gains and losses of this member")
    public int getTransitions() {
        return election.report().transitions();
    }

    @ManagedAttribute(description = "The reason for the last loss; empty if there was none")
    public String getLastLoss() {
        return election.report().lastLoss();
    }

    @ManagedAttribute(description = "The routes whose consumers fail while this member leads, since when, and why")
    public List<String> getFailingRoutes() {
        return election.report().failingRoutes().stream().map(Object::toString).toList();
    }

    @ManagedAttribute(description = "Whether this member competes only if nobody else leads, because it could not work")
    public boolean isLastResort() {
        return election.report().lastResort();
    }

    @ManagedOperation(description = "Releases the leadership once the work has drained, then competes again")
    public void resign() {
        actions.resignIfLeading();
    }

    @ManagedOperation(
            description = "Lets the leadership expire without waiting for work, which may run beside the next leader")
    public String abandon() {
        return actions.abandon();
    }

    @ManagedOperation(description = "Releases the leadership once the work has drained and stops competing")
    public void disable() {
        actions.disable();
    }

    @ManagedOperation(description = "Competes again")
    public void enable() {
        actions.enable();
    }
}
