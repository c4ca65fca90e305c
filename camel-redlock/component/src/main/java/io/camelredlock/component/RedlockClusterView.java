// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import io.camelredlock.component.internal.cluster.leader.LocalMember;
import io.camelredlock.component.internal.cluster.leader.NamespaceElection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.camel.cluster.CamelClusterEventListener;
import org.apache.camel.cluster.CamelClusterMember;
import org.apache.camel.cluster.CamelClusterService;
import org.apache.camel.cluster.CamelPreemptiveClusterView;
import org.apache.camel.support.cluster.AbstractCamelClusterView;
import org.jspecify.annotations.Nullable;

/**
 * One member's view of a namespace. The member takes part in the election while the view is started.
 *
 * <p>The view reads local state only: it never waits for Redis, and it checks its own lease against the clock on each
 * call. It notifies each listener separately and in order, so a slow or failing listener affects no other. Thread-safe.
 */
public final class RedlockClusterView extends AbstractCamelClusterView implements CamelPreemptiveClusterView {

    private final LocalMember member;
    private final NamespaceElection election;

    RedlockClusterView(CamelClusterService service, String namespace, LocalMember member) {
        super(service, namespace);
        this.member = member;
        this.election = new NamespaceElection(this, member);
    }

    /** Returns the leader, if this member knows of one. */
    @Override
    public Optional<CamelClusterMember> getLeader() {
        CamelClusterMember local = getLocalMember();
        return election.leaderId()
                .map(id -> id.equals(local.getId()) ? local : remoteMember(id))
                .filter(CamelClusterMember::isLeader);
    }

    @Override
    public CamelClusterMember getLocalMember() {
        return new RedlockMember(member.id(), true, election::isLeading);
    }

    /** Returns the members of the cluster, the local one first. All namespaces have the same members. */
    @Override
    public List<CamelClusterMember> getMembers() {
        CamelClusterMember local = getLocalMember();
        Stream<CamelClusterMember> others = member.members().stream()
                .filter(id -> !id.equals(local.getId()))
                .map(this::remoteMember);
        return Stream.concat(Stream.of(local), others).toList();
    }

    private CamelClusterMember remoteMember(String id) {
        return new RedlockMember(
                id, false, () -> election.leaderId().filter(id::equals).isPresent());
    }

    /** Adds a listener. Like Camel's own views, a started view calls it at once, on this thread. */
    @Override
    public void addEventListener(@Nullable CamelClusterEventListener listener) {
        if (listener != null) {
            election.listeners().add(listener);
        }
    }

    @Override
    public void removeEventListener(@Nullable CamelClusterEventListener listener) {
        if (listener != null) {
            election.listeners().remove(listener);
        }
    }

    @Override
    public boolean isDisabled() {
        return election.isDisabled();
    }

    /**
     * A disabled view releases its leadership once the work has drained and stops competing. It still reports the
     * leader.
     */
    @Override
    public void setDisabled(boolean disabled) {
        election.setDisabled(disabled);
    }

    @Override
    protected void doStart() {
        election.start();
    }

    @Override
    protected void doStop() {
        election.stop();
    }

    /**
     * Returns the fencing token of this member's leadership, also while that leadership drains; empty if it has none.
     */
    public OptionalLong fencingToken() {
        return election.fencingToken();
    }

    /** Returns how long this member may lead without another extension; zero if it does not lead. */
    public Duration remaining() {
        return election.remaining();
    }

    NamespaceElection election() {
        return election;
    }

    /** A member as Camel sees it. Each call of {@link #isLeader} checks the current state. */
    private record RedlockMember(String id, boolean local, BooleanSupplier leads) implements CamelClusterMember {

        @Override
        public String getId() {
            return id;
        }

        @Override
        public boolean isLeader() {
            return leads.getAsBoolean();
        }

        @Override
        public boolean isLocal() {
            return local;
        }

        @Override
        public String toString() {
            return id + (local ? " (local)" : "");
        }
    }
}
