// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.core.Takeover;
import io.camelredlock.jedis.internal.connection.Cause;
import io.camelredlock.jedis.internal.connection.LoopThread;
import io.camelredlock.jedis.internal.connection.NodeAddress;
import io.camelredlock.jedis.internal.connection.NodeConnection;
import io.camelredlock.jedis.internal.connection.NodeInfo;
import io.camelredlock.jedis.internal.connection.RedisCommand;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Follows one address, which may move to another server while the old connection keeps working. A short second connection shows
 * where the address leads now (S-D2).
 */
public final class AddressLocator implements MasterLocator {

    private static final Logger LOG = LoggerFactory.getLogger(AddressLocator.class);

    /** With a small ttl the checks would flood the server with connections, and a busy client would miss them. */
    private static final Duration SHORTEST_VALIDITY = Duration.ofSeconds(4);

    private static final int ATTEMPTS_PER_VALIDITY = 8;

    private final Master master;
    private final TopologySettings settings;
    private final long validityNanos;
    private volatile Runnable wakeUp = () -> {};
    private volatile @Nullable NodeConnection probe;
    private volatile boolean isClosed;

    public AddressLocator(NodeAddress address, TopologySettings settings) {
        this.master = new Master(address, "");
        this.settings = settings;
        this.validityNanos = checkValidity(settings.engine().shortestMaxTtl()).toNanos();
    }

    /** How long a client uses a connection after it last saw the address lead to the same server. */
    public static Duration checkValidity(Duration maxTtl) {
        return Collections.max(List.of(maxTtl, SHORTEST_VALIDITY));
    }

    @Override
    public String name() {
        return master.toString();
    }

    @Override
    public void onChange(Runnable listener) {
        wakeUp = listener;
    }

    @Override
    public Binding bind() {
        return new CheckedBinding();
    }

    @Override
    public void close() {
        isClosed = true;
        NodeConnection open = probe;
        if (open != null) {
            open.close();
        }
    }

    /** Returns the run id of the server that a new connection reaches; empty if that fails. */
    private String probeRunId() {
        try (NodeConnection connection = new NodeConnection(master.address(), settings.jedis(), false)) {
            probe = connection;
            if (isClosed) {
                return "";
            }
            connection.open();
            connection.authenticate(settings.credentials().latest());
            connection.send(RedisCommand.INFO, "server");

            connection.flush();
            return NodeInfo.of(Collections.singletonList(connection.read())).runId();
        } catch (JedisException failure) {
            LOG.debug("Cannot check where {} leads: {}", master, Cause.of(failure));
            return "";
        }
    }

    private final class CheckedBinding implements Binding {

        private final LoopThread checker = new LoopThread(
                settings.threads(), this::check, cause -> LOG.debug("Cannot check where {} leads", master, cause));
        private volatile String runId = "";
        private volatile long checkedNanos = settings.now();
        private volatile long dueNanos = checkedNanos + validityNanos / 2;
        private volatile boolean hasMoved;

        @Override
        public Master master() {
            return master;
        }

        @Override
        public void connected(String serverRunId) {
            boolean neverMoves = Duration.ZERO.equals(settings.jedis().addressLag());
            runId = neverMoves ? "" : serverRunId;
        }

        /** Also starts the next check when it is due. The node calls this at least once a second. */
        @Override
        public boolean isValid() {
            if (runId.isEmpty()) {
                return true;
            }
            long now = settings.now();
            // Classic takeover never waits for an old server, so it may keep an unchecked connection.
            boolean hasExpired =
                    now - checkedNanos >= validityNanos && settings.engine().takeover() != Takeover.CLASSIC;
            if (hasMoved || hasExpired) {
                return false;
            }
            if (now - dueNanos >= 0) {
                dueNanos = now + validityNanos / ATTEMPTS_PER_VALIDITY;
                checker.start();
            }
            return true;
        }

        private void check() {
            long startNanos = settings.now();
            String found = probeRunId();
            if (found.equals(runId)) {
                checkedNanos = startNanos;
                dueNanos = startNanos + validityNanos / 2;
            } else if (!found.isEmpty()) {
                LOG.warn(
                        "Node {} now leads to another server (run id {}, before {}): leaving the old one.{}",
                        master,
                        found,
                        runId,
                        settings.jedis().addressLag() == null
                                ? " If this address can move to a server that was no replica of the old one, set addressLag."
                                : "");
                hasMoved = true;
                wakeUp.run();
            }
        }
    }
}
