// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import io.camelredlock.component.internal.admin.monitor.ComponentReport;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.camel.api.management.ManagedAttribute;
import org.apache.camel.api.management.ManagedResource;

/** The MBean of a component that has its own engine. Thread-safe. */
@ManagedResource(description = "Redlock component with its own engine")
public final class ManagedRedlockComponent {

    private final Supplier<ComponentReport> report;

    ManagedRedlockComponent(Supplier<ComponentReport> report) {
        this.report = report;
    }

    @ManagedAttribute(description = "The id of this member")
    public String getMemberId() {
        return report.get().engine().member();
    }

    @ManagedAttribute(description = "Whether enough nodes can grant locks now")
    public boolean isQuorum() {
        return report.get().engine().quorum();
    }

    @ManagedAttribute(description = "The state of each node: ok, or the reason why it cannot grant locks")
    public Map<String, String> getNodes() {
        return report.get().engine().nodes();
    }

    @ManagedAttribute(description = "Why a new holder has to wait now, and for how long; empty if none has to")
    public String getTakeoverWait() {
        return report.get().engine().waitMessage();
    }

    @ManagedAttribute(description = "How long every new holder has to wait now, in ms")
    public long getTakeoverWaitMillis() {
        return report.get().engine().waitMillis();
    }

    @ManagedAttribute(
            description = "The number of callers that gave up, because a takeover wait exceeded their timeout")
    public long getTakeoverPending() {
        return report.get().engine().takeoverPending();
    }

    @ManagedAttribute(description = "The number of held locks")
    public int getHeld() {
        return report.get().held();
    }
}
