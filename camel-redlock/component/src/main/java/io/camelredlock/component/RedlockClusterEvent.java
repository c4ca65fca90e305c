// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import io.camelredlock.component.internal.admin.monitor.NamespaceReport;
import java.util.EventObject;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.camel.CamelContext;
import org.apache.camel.cluster.CamelClusterService;
import org.apache.camel.spi.CamelEvent;
import org.jspecify.annotations.Nullable;

/**
 * An event of a cluster service, which Camel's event notifiers receive with the type {@code Custom}.
 *
 * <p>A service delivers its events in order, on a dedicated thread. The state may have changed by the time an event
 * arrives. Immutable except for the timestamp, which Camel sets.
 */
public final class RedlockClusterEvent extends EventObject implements CamelEvent.CamelContextEvent {

    /** The kinds of event. */
    public enum Kind {
        /** This member leads. */
        GAINED,
        /** This member no longer leads. */
        LOST,
        /** The leader has changed, or there is none. */
        LEADER_CHANGED,
        /** Too few nodes vote for this member to gain or keep a leadership. */
        QUORUM_LOST,
        /** Enough nodes vote again. */
        QUORUM_REGAINED,
        /** A member has joined the cluster; the detail is its id. */
        MEMBER_JOINED,
        /** A member left, or has not been seen for three times its ttl; the detail is its id. */
        MEMBER_LEFT
    }

    private final transient CamelContext context;
    private final Kind kind;
    private final String namespace;
    private final String leader;
    private final long fencingToken;
    private final String detail;
    private long timestamp;

    RedlockClusterEvent(CamelClusterService source, Kind kind, @Nullable NamespaceReport about, String detail) {
        super(source);
        this.context = Objects.requireNonNull(source.getCamelContext());
        this.kind = kind;
        this.namespace = about == null ? "" : about.namespace();
        this.leader = about == null ? "" : about.leader();
        this.fencingToken = about == null ? 0 : about.fencingToken();
        this.detail = detail;
    }

    @Override
    public Type getType() {
        return Type.Custom;
    }

    @Override
    public CamelContext getContext() {
        return context;
    }

    /** Returns the kind of event. */
    public Kind getKind() {
        return kind;
    }

    /** Returns the namespace; empty if the event concerns the whole service. */
    public String getNamespace() {
        return namespace;
    }

    /** Returns the id of the leader, if known. */
    public Optional<String> getLeader() {
        return leader.isEmpty() ? Optional.empty() : Optional.of(leader);
    }

    /** The fencing token of this member's leadership, if it has one. */
    public OptionalLong getFencingToken() {
        return fencingToken == 0 ? OptionalLong.empty() : OptionalLong.of(fencingToken);
    }

    /** Returns an explanation, which may be empty. */
    public String getDetail() {
        return detail;
    }

    @Override
    public long getTimestamp() {
        return timestamp;
    }

    @Override
    public void setTimestamp(long timestamp) {
        this.timestamp = timestamp;
    }

    @Override
    public String toString() {
        return "Redlock " + kind + (namespace.isEmpty() ? "" : " of '" + namespace + "'")
                + (leader.isEmpty() ? "" : ", leader " + leader)
                + (detail.isEmpty() ? "" : ": " + detail);
    }
}
