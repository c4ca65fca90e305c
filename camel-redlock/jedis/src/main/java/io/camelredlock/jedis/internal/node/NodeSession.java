// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import io.camelredlock.core.Answer;
import io.camelredlock.core.Call;
import io.camelredlock.core.Evidence;
import io.camelredlock.core.Verb;
import io.camelredlock.jedis.internal.connection.NodeConnection;
import io.camelredlock.jedis.internal.connection.NodeInfo;
import io.camelredlock.jedis.internal.data.DataCheck;
import io.camelredlock.jedis.internal.node.Batch.Refusal;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * One connection to a node, from its beginning to its end: takes calls from the intake in batches, and looks after the node when
 * there are none. For the thread of the node, where nothing else is said.
 */
public final class NodeSession {

    /** So many looks that took too long to tell whether the node's clock is right take the place of one. */
    private static final int BLURRED_LOOKS = 8;

    private static final long NOTHING = 0;

    private final NodeParts parts;
    private final CallQueue intake;
    private final NodeConnection connection;
    private final DataCheck data;
    private final BatchSize batchSize;
    private final IdleWriter idle;
    private final boolean wantsEvidence;
    private final long checkPeriodNanos;
    private final long begunNanos;
    private volatile long waitingSinceNanos = NOTHING;
    private @Nullable Batch batch;
    private boolean isVoting;
    private boolean isSuspect;
    private boolean isOver;
    private int blurredLooks;
    private long heardNanos;
    private long checkedNanos;

    NodeSession(NodeParts parts) {
        this.parts = parts;
        this.intake = parts.intake();
        this.connection = parts.handshake().newConnection();
        this.data = new DataCheck(parts.settings());
        this.batchSize = new BatchSize(parts.settings().slowestBatchNanos());
        this.idle = new IdleWriter(connection, parts.settings().ticker(), this::startBatch);
        this.wantsEvidence = parts.settings().wantsEvidence();
        this.checkPeriodNanos = parts.settings().checkPeriodNanos();
        this.begunNanos = parts.now();
        this.heardNanos = begunNanos;
    }

    /**
     * Until the intake is closed and empty, or the connection is to be replaced while nothing was asked on it.
     *
     * @throws JedisConnectionException if there is no connection, or no longer
     */
    void serve() {
        connection.open();
        NodeInfo found = parts.handshake().forCommands(connection);
        intake.identify(found.runId());
        heard();
        admit(data.identify(found));
        while (!(intake.isClosed() && intake.isEmpty()) && !connection.isHungUp() && !isOver) {
            parts.subscriptions().tend(heardNanos);
            connection.setSoTimeout(parts.patience().readTimeoutMillis());
            List<Call> calls = intake.begin(batchSize.get(), parts.callbacks());
            if (!calls.isEmpty()) {
                exchange(calls);
            }
            if (isSuspect || (isVoting && data.isDoubtful()) || untilCheckNanos() <= 0) {
                check();
            } else if (isVoting && parts.grants().isDue(heardNanos)) {
                exchange(parts.grants().trial(heardNanos));
                parts.grants().tried(heardNanos);
            } else if (calls.isEmpty() && isVoting && parts.notes().isDue(heardNanos)) {
                isOver |= !note();
            } else if (calls.isEmpty()) {
                sleep();
            }
        }
    }

    /** What was sent, or at least begun, and has no answer. */
    List<Call> unanswered() {
        return batch == null ? List.of() : batch.unanswered();
    }

    /** Whether the connection has lived long enough to be called a good one. */
    boolean isProven() {
        return heardNanos - begunNanos >= checkPeriodNanos;
    }

    /** For how long an answer has been waited for; 0 if none is. From any thread. */
    long waitingNanos() {
        long since = waitingSinceNanos;
        return since == NOTHING ? 0 : parts.now() - since;
    }

    /** Ends the connection at once. From any thread. */
    void close() {
        connection.close();
        waitingSinceNanos = NOTHING;
    }

    private void sleep() {
        intake.await(untilCheckNanos(), batchSize.isTrafficLight() ? idle : connection);
        if (batch == null) {
            isSuspect |= connection.hasInput();
        } else {
            int timeout = parts.patience().readTimeoutMillis();
            connection.setSoTimeout(timeout - (int) (Math.min(waitingNanos(), checkPeriodNanos) / 1_000_000));
            finish(batch);
            connection.setSoTimeout(timeout);
        }
    }

    /** Runs on a caller's thread while the node's thread sleeps. */
    private boolean startBatch() {
        Call call = intake.beginSmall();
        if (call != null) {
            begin(List.of(call)).start(connection);
        }
        return call != null;
    }

    private void exchange(List<Call> calls) {
        finish(begin(calls));
    }

    private Batch begin(List<Call> calls) {
        batch = newBatch(calls);
        ask();
        return batch;
    }

    private void finish(Batch present) {
        present.run(connection);
        long tookNanos = heard();
        batch = null;
        batchSize.answered(present.size(), tookNanos);
        tellIfSlow(tookNanos);
        judge(present);
    }

    private void tellIfSlow(long tookNanos) {
        if (tookNanos > parts.settings().nodeTimeoutNanos() / 2) {
            parts.trouble()
                    .mention(
                            "an answer took longer than half of nodeTimeout, "
                                    + parts.settings().nodeTimeoutNanos() / 1_000_000
                                    + " ms: it may miss votes; see to the way there, or raise nodeTimeout",
                            heardNanos);
        }
    }

    private void judge(Batch answered) {
        Refusal refusal = answered.trouble();
        if (refusal == null) {
            if (isVoting && answered.hasGranted()) {
                parts.grants().granted();
            }
            return;
        }
        String reason = refusal.error().reason();
        switch (refusal.error().concerns()) {
            case CALL -> parts.trouble().mention(reason, heardNanos);
            case MEMBERS -> parts.grants().doubt(reason);
            case NODE -> parts.grants().refused(refusal.command(), reason, heardNanos);
            case ROLE -> isSuspect = true;
            case CONNECTION -> throw new JedisConnectionException(reason);
        }
    }

    private Batch newBatch(List<Call> calls) {
        return new Batch(calls, parts.scripts(), data, parts.callbacks());
    }

    /** An answer is as good as a check, but does not tell all that evidence takes. */
    private long untilCheckNanos() {
        long last = isVoting && !wantsEvidence ? heardNanos : checkedNanos;
        long period = blurredLooks > 0 ? checkPeriodNanos / BLURRED_LOOKS : checkPeriodNanos;
        return last + period - parts.now();
    }

    /** Finds out whether the node is still there and what it is, so that a dead connection costs no vote. */
    private void check() {
        boolean isRoutine = isVoting && !isSuspect;
        isSuspect = false;
        ask();
        NodeInfo found = isRoutine ? routine() : data.identify(parts.handshake().inspect(connection));
        heard();
        admit(found);
    }

    /** False if the node hung up meanwhile, by which nothing is lost either. */
    private boolean note() {
        ask();
        try {
            if (!parts.notes().look(connection, heardNanos)) {
                parts.grants().doubt("");
            }
        } catch (JedisConnectionException hungUp) {
            return false;
        }
        heard();
        return true;
    }

    private NodeInfo routine() {
        return wantsEvidence ? look() : parts.handshake().check(connection);
    }

    private NodeInfo look() {
        NodeInfo found = data.look(connection);
        Evidence seen = data.lookedAt();
        parts.callbacks().observed(seen);
        if (seen.clock().nodeMillis() > 0) {
            batchSize.answered(
                    1, seen.clock().tookNanos()); // one command takes hardly longer than the way there and back
        }
        boolean isBlurred = seen.clock().tookNanos() > parts.settings().slowestLookNanos();
        blurredLooks = isBlurred ? blurredLooks + 1 : 0;
        String doubt = blurredLooks < BLURRED_LOOKS ? seen.neverClean() : tooSlow();
        if (!doubt.isEmpty() && parts.trouble().isNews(doubt, heardNanos)) {
            parts.grants().doubt("it votes, but who follows a holder may have to wait: " + doubt);
        }
        return found;
    }

    private String tooSlow() {
        return "its answers take longer than the "
                + parts.settings().slowestLookNanos() / 1_000_000
                + " ms within which can be told whether its clock is right; see to the way there, or raise driftFactor";
    }

    private void ask() {
        waitingSinceNanos = parts.now() | 1;
    }

    /** An answer is there; how long it took. */
    private long heard() {
        heardNanos = parts.now();
        if (waitingSinceNanos == NOTHING) {
            return 0;
        }
        long tookNanos = heardNanos - waitingSinceNanos;
        waitingSinceNanos = NOTHING;
        isOver |= parts.patience().isOverAfter(tookNanos);
        return tookNanos;
    }

    private void admit(NodeInfo found) {
        checkedNanos = heardNanos;

        if (!found.mayVote()) {
            isVoting = false;
            intake.become(NodeState.ineligible(found.refusal()));
            parts.trouble().failing(found.refusal(), heardNanos);
            return;
        }
        if (intake.standing() != NodeState.VOTING) {
            parts.handshake().leaveScripts(connection);
            intake.owed().deliver(heardNanos, calls -> newBatch(calls).run(connection));
            if (wantsEvidence) {
                isSuspect = !look().mayVote();
                heard();
            }
            data.blindSpot().ifPresent(parts.trouble()::mentionOnce);
            intake.become(NodeState.VOTING);
        }
        announce();
    }

    private void announce() {
        Optional<Answer> twin = intake.refusal(Verb.ACQUIRE);
        boolean wasVoting = isVoting;
        isVoting = twin.isEmpty();
        twin.ifPresent(same -> parts.trouble().failing(same.reason(), heardNanos));
        if (isVoting && !wasVoting) {
            parts.grants().connected();
            parts.callbacks().available();
        }
    }
}
