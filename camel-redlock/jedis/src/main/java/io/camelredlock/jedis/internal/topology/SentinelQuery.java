// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.internal.connection.Cause;
import io.camelredlock.jedis.internal.connection.Credentials;
import io.camelredlock.jedis.internal.connection.InfoReply;
import io.camelredlock.jedis.internal.connection.MissingPermission;
import io.camelredlock.jedis.internal.connection.NodeAddress;
import io.camelredlock.jedis.internal.connection.NodeConnection;
import io.camelredlock.jedis.internal.connection.RedisCommand;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/** Asks one Sentinel for the master of a group, and notices when the Sentinel restarts. Confined to the thread of its witness. */
final class SentinelQuery implements Witness.Query<SentinelView> {

    private final NodeUri group;
    private final TopologySettings settings;
    private final Runnable whenFailingOver;
    private String runId = "";
    private String sentinelId = "";
    private long settledNanos;

    SentinelQuery(NodeUri group, TopologySettings settings, Runnable whenFailingOver) {
        this.whenFailingOver = whenFailingOver;
        this.group = group;
        this.settings = settings;
    }

    @Override
    public void greet(NodeConnection connection) {
        JedisOptions options = settings.jedis();
        Credentials own = new Credentials(options.sentinelUsername(), options.sentinelPassword());
        // A refusal is harmless if the Sentinel has no password. Otherwise the next command fails.
        connection.authenticate(own.isEmpty() ? settings.credentials().fetch() : own);
        connection.send(RedisCommand.SENTINEL, "MYID");
        connection.send(RedisCommand.INFO, "server");
        connection.flush();
        sentinelId = String.valueOf(read(connection));
        identify(InfoReply.NONE.and(SafeEncoder.encode(String.valueOf(read(connection)))));
    }

    @Override
    public SentinelView ask(NodeConnection connection, long askedNanos) {
        if (settings.jedis().sentinelPassword().isEmpty()
                && !connection.credentials().isEmpty()) {
            connection.authenticate(settings.credentials().latest());
        }
        long settledForNanos = elapsedNanos() - settledNanos;
        connection.send(RedisCommand.SENTINEL, "SENTINELS", group.masterName());
        connection.send(RedisCommand.SENTINEL, "MASTER", group.masterName());
        // During a fail-over SENTINEL MASTER shows the new epoch but still the old address.
        connection.send(RedisCommand.SENTINEL, "GET-MASTER-ADDR-BY-NAME", group.masterName());
        connection.flush();
        List<SentinelView.Peer> peers = list(read(connection)).stream()
                .map(peer -> peer(list(peer), settledForNanos))
                .toList();
        List<?> state = list(read(connection));
        if (field(state, "flags").matches(".*(o_down|failover_in_progress).*")) {
            whenFailingOver.run();
        }
        List<?> address = list(read(connection));
        Master master = new Master(address(address.get(0), address.get(1)), field(state, "config-epoch"));
        return new SentinelView(
                new WitnessReport(sentinelId, master, group.addresses().size(), askedNanos),
                settledForNanos >= 0,
                peers);
    }

    /** Trusts the Sentinel's uptime only at the first contact; the client times later restarts by its own clock (S-M5). */
    private void identify(InfoReply info) {
        String found = info.field("run_id", "unknown");
        if (!found.equals(runId)) {
            // Redis subtracts two rounded times, so the uptime may be a second too long.
            long uptime = runId.isEmpty() ? Math.max(0, Long.parseLong(info.field("uptime_in_seconds", "0")) - 1) : 0;
            RedlockOptions engine = settings.engine();
            settledNanos = elapsedNanos()
                    + engine.longestMaxTtl()
                            .plus(engine.drift())
                            .minusSeconds(uptime)
                            .toNanos();
            runId = found;
        }
    }

    private long elapsedNanos() {
        return settings.ticker().nanos() - settings.ticker().doubtfulNanos();
    }

    private SentinelView.Peer peer(List<?> fields, long settledForNanos) {
        long silentNanos = TimeUnit.MILLISECONDS.toNanos(Long.parseLong(field(fields, "last-hello-message")));
        return new SentinelView.Peer(
                field(fields, "runid"),
                address(field(fields, "ip"), field(fields, "port")),
                silentNanos < settledForNanos);
    }

    private NodeAddress address(Object host, Object port) {
        return new NodeAddress(
                host.toString().toLowerCase(Locale.ROOT), Integer.parseInt(port.toString()), group.tls());
    }

    private Object read(NodeConnection connection) {
        Object reply = connection.read();
        if (reply instanceof JedisDataException error) {
            throw new JedisConnectionException(explain(error));
        }
        return SafeEncoder.encodeObject(reply);
    }

    private String explain(JedisDataException error) {
        String message = String.valueOf(error.getMessage());
        if (message.startsWith("NOAUTH")) {
            return "authentication failed: check sentinelUsername and sentinelPassword";
        }
        if (error instanceof MissingPermission) {
            return "no permission: allow sentinelUsername +info +sentinel|myid +sentinel|master +sentinel|sentinels"
                    + " +sentinel|get-master-addr-by-name";
        }
        if (message.contains("No such master")) {
            return "it monitors no master named '" + group.masterName() + "'; check the name after the #";
        }
        return message.matches("(?is).*unknown (sub)?command.*")
                ? "it is not a Sentinel of version 6.2 or later; Sentinels usually listen on port 26379"
                : Cause.of(error);
    }

    private static List<?> list(Object reply) {
        if (reply instanceof List<?> list) {
            return list;
        }
        throw new JedisConnectionException("its reply is not that of a Sentinel");
    }

    private static String field(List<?> fields, String name) {
        for (int i = 0; i + 1 < fields.size(); i += 2) {
            if (name.equals(fields.get(i))) {
                return String.valueOf(fields.get(i + 1));
            }
        }
        throw new JedisConnectionException("its reply lacks the field " + name);
    }
}
