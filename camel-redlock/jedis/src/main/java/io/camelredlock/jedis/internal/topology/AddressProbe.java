// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.jedis.internal.connection.ConnectionFailureText;
import io.camelredlock.jedis.internal.connection.LoopThread;
import io.camelredlock.jedis.internal.connection.NodeConnection;
import io.camelredlock.jedis.internal.connection.NodeInfo;
import io.camelredlock.jedis.internal.connection.RedisCommand;
import io.camelredlock.jedis.internal.options.NodeAddress;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.exceptions.JedisException;

/**
 * An address may move to another server while the old connection keeps working. This class opens short second
 * connections, which show where the address leads now (S-D2). Safe for use by several threads.
 */
final class AddressProbe {

    private static final Logger LOG = LoggerFactory.getLogger(AddressProbe.class);

    private final TopologySettings settings;
    private final Runnable whenMoved;
    private final AddressHistory history;
    private volatile @Nullable NodeConnection open;
    private volatile boolean isClosed;

    AddressProbe(TopologySettings settings, Runnable whenMoved) {
        this.settings = settings;
        this.whenMoved = whenMoved;
        this.history = new AddressHistory(settings.jedis().addressLag(), settings.engine());
    }

    /** Begins to watch the address for a connection that is about to open. */
    Watch watch(NodeAddress address) {
        return new Watch(address);
    }

    /** The masters that the probes have found. */
    AddressHistory history() {
        return history;
    }

    void close() {
        isClosed = true;
        NodeConnection connection = open;
        if (connection != null) {
            connection.close();
        }
    }

    /** Returns what a new connection finds; nothing if that fails. */
    private NodeInfo inspect(NodeAddress address) {
        try (NodeConnection connection = new NodeConnection(address, settings.jedis(), false)) {
            open = connection;
            if (!isClosed) {
                connection.open();
                connection.authenticate(settings.credentials().latest());
                connection.send(RedisCommand.INFO, "server");
                connection.send(RedisCommand.INFO, "replication");
                connection.flush();
                return NodeInfo.of(Arrays.asList(connection.read(), connection.read()));
            }
        } catch (JedisException failure) {
            LOG.debug("Cannot check where {} leads: {}", address, ConnectionFailureText.of(failure));
        }
        return NodeInfo.of(List.of());
    }

    /** The probes for one connection. */
    final class Watch {

        private final NodeAddress address;
        private final ProbeSchedule schedule;
        private final LoopThread prober;

        private Watch(NodeAddress address) {
            this.address = address;
            this.schedule = new ProbeSchedule(settings.jedis().addressLag(), settings.engine(), settings.now());
            this.prober = new LoopThread(
                    settings.threads(), this::probe, cause -> LOG.debug("Cannot check where {} leads", address, cause));
        }

        void connected(String runId) {
            schedule.connected(runId);
        }

        /** Also starts the next probe when it is due. The node calls this at least once a second. */
        boolean isValid() {
            long now = settings.now();
            boolean isValid = schedule.isValid(now);
            if (isValid && schedule.claimProbe(now)) {
                prober.start();
            }
            return isValid;
        }

        OptionalLong checkedNanos() {
            return schedule.checkedNanos();
        }

        void hurry() {
            schedule.hurry(settings.now());
        }

        long confirmedNanos() {
            return schedule.confirmedNanos();
        }

        private void probe() {
            long startNanos = settings.now();
            NodeInfo found = inspect(address);
            if (!found.runId().isEmpty() && !found.isReplica()) {
                history.saw(found.runId(), startNanos);
            }
            if (schedule.probed(startNanos, found.runId())) {
                LOG.warn(
                        "Node {} now leads to another server (run id {}), so this member leaves the old one.{}",
                        address,
                        found.runId(),
                        settings.jedis().addressLag() == null
                                ? " If this address can move to a server that was no replica of the old one, set addressLag."
                                : "");
                whenMoved.run();
            }
        }
    }
}
