// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Evidence;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.internal.connection.ConnectionFailureText;
import io.camelredlock.jedis.internal.connection.NodeConnection;
import io.camelredlock.jedis.internal.connection.NodeInfo;
import io.camelredlock.jedis.internal.data.DataLossCheck;
import io.camelredlock.jedis.internal.data.MarkSweeper;
import io.camelredlock.jedis.internal.topology.MasterLocator.Binding;
import java.util.Optional;

/**
 * Checks the server behind one connection, at first and then periodically, and decides whether it may vote. The
 * connection alone does not show that its server has become a replica or is still loading its data. Confined to the
 * node's thread.
 */
final class ServerMonitor {

    private final NodeParts parts;
    private final Binding binding;
    private final NodeConnection connection;
    private final ReplyTimer timer;
    private final BatchSize batchSize;
    private final DataLossCheck data;
    private final MarkSweeper sweeper;
    private final Pipeline pipeline;
    private String runId = "";
    private boolean isVoting;
    private boolean isSuspect;
    private boolean isReplica;
    private long checkedNanos;
    private long authenticatedNanos;

    ServerMonitor(NodeParts parts, Binding binding, NodeConnection connection, ReplyTimer timer, BatchSize batchSize) {
        this.parts = parts;
        this.binding = binding;
        this.connection = connection;
        this.timer = timer;
        this.batchSize = batchSize;
        this.data = new DataLossCheck(parts.settings());
        this.sweeper = new MarkSweeper(parts.settings(), parts.scripts());
        this.pipeline = new Pipeline(connection, parts.scripts(), data, parts.callbacks());
        this.authenticatedNanos = parts.now();
        data.follow(binding);
        data.confirmBy(parts.peers().modes());
    }

    /** Opens the connection and inspects the server. */
    void connect() {
        NodeInfo found = parts.handshake().forCommands(connection);
        runId = found.runId();
        binding.connected(runId);
        // In a Redis Cluster, the three nodes have separate keys, so one server may vote once for each (S-K1).
        parts.queue().identify(runId.isEmpty() ? "" : runId + parts.settings().cellTag());
        timer.stop();
        moveSubscriptions();
        admit(identify(found));
    }

    Pipeline pipeline() {
        return pipeline;
    }

    boolean isVoting() {
        return isVoting;
    }

    boolean isReplica() {
        return isReplica;
    }

    /** Requests a full inspection. */
    void suspect() {
        isSuspect = true;
    }

    boolean isDue() {
        return isSuspect
                || (isVoting && (data.hasOtherData() || sweeper.isDue(timer.lastReplyNanos())))
                || untilCheckNanos() <= 0;
    }

    /**
     * Returns the time until the next check. Any reply shows that the server is alive, but only a check collects the
     * full evidence.
     */
    long untilCheckNanos() {
        long last = isVoting && !parts.settings().wantsEvidence() ? timer.lastReplyNanos() : checkedNanos;
        return last + parts.settings().checkPeriodNanos() - parts.now();
    }

    /** Checks the connection and the server's role, so that a dead connection costs no vote. */
    void check() {
        boolean isRoutine = isVoting && !isSuspect;
        isSuspect = false;
        timer.start();
        NodeInfo found = isRoutine ? routine() : identify(parts.handshake().inspect(connection));
        timer.stop();
        admit(found);
    }

    /**
     * Sends {@code AUTH} if the credentials have changed. If the server refuses them, the connection keeps its user for
     * now.
     */
    void renewCredentials() {
        long now = timer.lastReplyNanos();
        if (now - authenticatedNanos >= parts.settings().checkPeriodNanos()) {
            authenticatedNanos = now;
            parts.handshake()
                    .renew(connection)
                    .ifPresent(refusal -> parts.health()
                            .warn("it refuses the new credentials: " + ConnectionFailureText.of(refusal)));
            moveSubscriptions();
        }
    }

    private void moveSubscriptions() {
        parts.subscriptions().follow(new Subscriptions.Target(binding.address(), runId, connection.credentials()));
    }

    private NodeInfo identify(NodeInfo found) {
        NodeInfo server = parts.settings().cellTag().isEmpty() ? found : found.asCell();
        boolean hasPlainAddress = binding.history().isPresent();
        server = data.identify(hasPlainAddress ? server : server.asWitnessed());
        if (server.isWindowsPort() && server.mayVote()) {
            parts.health()
                    .warnOnce("it is Redis 5.0 for Windows, which is for development and tests only;"
                            + " use Redis 6.0 or later in production");
        }
        return server;
    }

    private NodeInfo routine() {
        return parts.settings().wantsEvidence()
                ? collectEvidence()
                : parts.handshake().check(connection);
    }

    private NodeInfo collectEvidence() {
        NodeInfo found = data.check(connection);
        Evidence seen = data.lastCheck();
        parts.callbacks().observed(seen);
        parts.health()
                .evictions()
                .observe(seen, data.onlyAssumesEviction(), parts.scripts().sweepsMarks());
        if (seen.clock().nodeMillis() > 0) {
            batchSize.answered(1, seen.clock().tookNanos()); // One command takes hardly longer than the round trip.
        }
        if (!seen.neverClean().isEmpty() && parts.health().admitLine(seen.neverClean())) {
            parts.health().requestTrial("it grants locks, but every new holder has to wait: " + seen.neverClean());
        }
        return found;
    }

    private void admit(NodeInfo found) {
        checkedNanos = timer.lastReplyNanos();
        if (!found.mayVote()) {
            isVoting = false;
            isReplica = found.isReplica();
            parts.queue().become(NodeState.ineligible(found.refusal()));
            parts.health().logFailure(found.refusal());
            return;
        }
        if (sweeper.isDue(checkedNanos)) { // The first sweep precedes the first mark, which depends on the policy.
            sweeper.sweep(connection, checkedNanos);
        }
        if (!parts.queue().state().isVoting()) {
            parts.handshake().loadScripts(connection);
            deliverPendingReleases();
            if (parts.settings().wantsEvidence()) {
                isSuspect = !collectEvidence().mayVote();
                timer.stop();
            }
            parts.peers().compareBeforeVoting(connection, parts.now());
            data.blindSpot().ifPresent(parts.health()::warnOnce);
            parts.queue().become(NodeState.VOTING);
        }
        deliverPendingReleases(); // More may have come while the node was still being checked.
        announce();
    }

    private void deliverPendingReleases() {
        parts.queue().pendingReleases().deliver(checkedNanos, pipeline::run);
    }

    private void announce() {
        Optional<Answer> duplicate = parts.queue().refusal(Verb.ACQUIRE);
        boolean wasVoting = isVoting;
        isVoting = duplicate.isEmpty();
        duplicate.ifPresent(same -> parts.health().logFailure(same.reason()));
        if (isVoting && !wasVoting) {
            parts.health().connected();
            parts.callbacks().available();
        }
    }
}
