// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.internal.connection.Backoff;
import io.camelredlock.jedis.internal.connection.ConnectionFailureText;
import io.camelredlock.jedis.internal.connection.NodeSettings;
import io.camelredlock.jedis.internal.connection.Sleeper;
import io.camelredlock.jedis.internal.topology.MasterLocator;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.exceptions.JedisException;

/**
 * The thread of one node. It connects again and again, runs a {@link NodeSession} for each connection, and answers the
 * calls that no session could deliver.
 */
final class NodeLoop implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(NodeLoop.class);

    private final NodeParts parts;
    private final MasterLocator locator;
    private final ReplyTimer timer;
    private final CallQueue queue;
    private final Backoff backoff = new Backoff(new SplittableRandom());
    private volatile @Nullable NodeSession session;
    private volatile boolean hasNewMaster;

    NodeLoop(NodeParts parts, MasterLocator locator) {
        NodeSettings settings = parts.settings();
        this.parts = parts;
        this.locator = locator;
        this.timer = new ReplyTimer(
                settings.ticker(),
                settings.nodeTimeoutNanos(),
                TimeUnit.MILLISECONDS.toNanos(settings.readTimeoutMillis()));
        this.queue = parts.queue();
    }

    /** Runs until the queue is closed and empty, whatever is thrown meanwhile. */
    @Override
    public void run() {
        if (session != null) {
            disconnected("an error ended its thread");
        }
        while (!queue.isClosed()) {
            try {
                runSession();
            } catch (RuntimeException | Error unexpected) {
                recover(unexpected);
            }
        }
        answerQueued("closed");
    }

    /** How long the server has kept the node waiting for a reply. Any thread may call this. */
    long silentNanos() {
        return timer.silentNanos();
    }

    /** Ends the current connection at once. Any thread may call this. */
    void hangUp() {
        NodeSession current = session;
        if (current != null) {
            current.close();
        }
    }

    /** Moves the node to its new master without a pause. Any thread may call this. */
    void masterChanged() {
        hasNewMaster = true;
        NodeSession current = session;
        if (current != null) {
            current.closeIfReplaced();
        }
        queue.poke();
    }

    private void runSession() {
        session = null;
        hasNewMaster = false;
        NodeSession current = null;
        try {
            current = new NodeSession(parts, locator, timer);
            session = current;
            current.serve();
            ended(current);
        } catch (JedisException failure) {
            if (failure.getCause() instanceof SocketTimeoutException) {
                timer.replaced();
            }
            disconnected(current == null ? ConnectionFailureText.of(failure) : current.explain(failure));
        } finally {
            hangUp();
            timer.disconnected();
        }
        if (isProven()) {
            backoff.reset();
        } else {
            pause();
        }
    }

    private void ended(NodeSession last) {
        if (last.isReplica()) {
            queue.become(
                    new NodeState(NodeState.Phase.LEFT_REPLICA, queue.state().reason()));
            queue.identify("");
            answerQueued(queue.state().refusal(Verb.ACQUIRE).orElseThrow());
        } else {
            queue.become(NodeState.CONNECTING); // No call was lost, so the queued ones wait for the next connection.
        }
        if (timer.isTooSlow()) {
            timer.replaced();
            LOG.info("Node {} answered too late several times in a row, reconnecting", locator.name());
        }
    }

    private void recover(Throwable unexpected) {
        String cause = String.valueOf(unexpected);
        queue.become(NodeState.disconnected(cause));
        if (parts.health().admitLine("unexpected " + cause)) {
            LOG.error("Unexpected error on node {}, reconnecting", locator.name(), unexpected);
        }
        disconnected(cause);
        pause();
    }

    private void disconnected(String cause) {
        NodeSession lost = session;
        boolean isEnd = queue.isClosed();
        queue.become(NodeState.disconnected(cause));
        queue.identify("");
        for (Call call : lost == null ? List.<Call>of() : lost.unanswered()) {
            fail(call, Answer.failed(isEnd ? "closed before it answered" : "connection lost: " + cause));
        }
        answerQueued(isEnd ? "closed" : "not connected: " + cause);
        // The loss of a connection that had worked for a while is logged only if the immediate next attempt fails as
        // well.
        if (!isEnd && !isProven()) {
            parts.health().logFailure(cause);
        }
    }

    private boolean isProven() {
        NodeSession last = session;
        return last != null && last.isProven();
    }

    private void answerQueued(String reason) {
        answerQueued(Answer.failed(reason));
    }

    private void answerQueued(Answer refusal) {
        for (Call call = queue.poll(); call != null; call = queue.poll()) {
            if (call.begin()) {
                fail(call, refusal);
            }
        }
    }

    private void fail(Call call, Answer refusal) {
        if (call.command().verb().isRelease()) {
            queue.keepRelease(call);
        }
        parts.callbacks().answer(call, refusal);
    }

    private void pause() {
        Sleeper sleeper = Sleeper.plain();
        long until = parts.now() + backoff.takePauseNanos();
        for (long left = until - parts.now();
                left > 0 && !queue.isClosed() && !hasNewMaster;
                left = until - parts.now()) {
            parts.subscriptions().tend(until - left);
            queue.rest(left, sleeper);
        }
    }
}
