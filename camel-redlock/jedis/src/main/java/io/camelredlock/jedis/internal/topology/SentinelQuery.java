// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.internal.connection.ConnectionFailureText;
import io.camelredlock.jedis.internal.connection.Credentials;
import io.camelredlock.jedis.internal.connection.InfoReply;
import io.camelredlock.jedis.internal.connection.MissingPermission;
import io.camelredlock.jedis.internal.connection.NodeConnection;
import io.camelredlock.jedis.internal.connection.RedisCommand;
import io.camelredlock.jedis.internal.connection.UnresolvedPlaceholders;
import io.camelredlock.jedis.internal.options.NodeAddress;
import io.camelredlock.jedis.internal.options.NodesOptionEntry;
import io.camelredlock.jedis.internal.topology.SentinelView.Peer;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Asks one Sentinel for the master of a group, and for what shows whether its answer counts: who it is, and which other
 * Sentinels it knows. {@link SentinelLocator} compares the answers to follow a fail-over. Confined to the thread that
 * polls that Sentinel.
 */
final class SentinelQuery implements WitnessPoller.Query<SentinelView> {

    /**
     * How many further connections look for other Sentinels behind one address. A service that spreads connections at
     * random over three Sentinels sends all of them to the first one once in 2,000 times.
     */
    private static final int EXTRA_CONNECTIONS = 7;

    private final NodesOptionEntry group;
    private final TopologySettings settings;
    private final Runnable whenFailingOver;
    private String sentinelId = "";
    private SentinelView.Run run = new SentinelView.Run("", 0, 0);
    private List<Peer> atSameAddress = List.of();

    SentinelQuery(NodesOptionEntry group, TopologySettings settings, Runnable whenFailingOver) {
        this.whenFailingOver = whenFailingOver;
        this.group = group;
        this.settings = settings;
    }

    @Override
    public void greet(NodeConnection connection) {
        sentinelId = logIn(connection);
        connection.send(RedisCommand.INFO, "server");
        connection.flush();
        InfoReply info = InfoReply.NONE.and(SafeEncoder.encode(String.valueOf(read(connection))));
        run = new SentinelView.Run(
                info.field("run_id", "unknown"),
                Long.parseLong(info.field("uptime_in_seconds", "0")),
                settings.steadyNow());
        atSameAddress =
                group.addresses().size() == 1 ? findOthersAt(group.addresses().getFirst()) : List.of();
    }

    @Override
    public SentinelView ask(NodeConnection connection, long askedNanos) {
        if (settings.jedis().sentinelPassword().isEmpty()
                && !connection.credentials().isEmpty()) {
            connection.authenticate(settings.credentials().latest());
        }
        long steadyNanos = settings.steadyNow();
        connection.send(RedisCommand.SENTINEL, "SENTINELS", group.masterName());
        connection.send(RedisCommand.SENTINEL, "MASTER", group.masterName());
        // During a fail-over SENTINEL MASTER shows the new epoch but still the old address and run id.
        connection.send(RedisCommand.SENTINEL, "GET-MASTER-ADDR-BY-NAME", group.masterName());
        connection.flush();
        List<Peer> peers = Stream.concat(list(read(connection)).stream().map(this::peer), atSameAddress.stream())
                .toList();
        List<?> state = list(read(connection));
        if (field(state, "flags").matches(".*(o_down|failover_in_progress).*")) {
            whenFailingOver.run();
        }
        List<?> named = list(read(connection));
        long epoch = Long.parseLong(
                field(state, "config-epoch")); // Nonsense must fail here, where it costs only this answer.
        MasterAddress master = new MasterAddress(address(named.get(0), named.get(1)), Long.toString(epoch));
        boolean isSwitched = master.address().equals(address(field(state, "ip"), field(state, "port")));
        return new SentinelView(
                new WitnessReport(sentinelId, master, group.addresses().size(), askedNanos),
                run,
                steadyNanos,
                isSwitched ? field(state, "runid") : "",
                Duration.ofMillis(Long.parseLong(field(state, "role-reported-time"))),
                peers);
    }

    /** Authenticates, and returns the Sentinel's id. */
    private String logIn(NodeConnection connection) {
        JedisOptions options = settings.jedis();
        Credentials own = new Credentials(options.sentinelUsername(), options.sentinelPassword());
        // A refusal is harmless if the Sentinel has no password. Otherwise the next command fails.
        connection.authenticate(own.isEmpty() ? settings.credentials().fetch() : own);
        connection.send(RedisCommand.SENTINEL, "MYID");
        connection.flush();
        return String.valueOf(read(connection));
    }

    /**
     * Finds a service in front of Sentinels that do not know each other, because they were reset or name different
     * masters.
     */
    private List<Peer> findOthersAt(NodeAddress address) {
        for (int i = 0; i < EXTRA_CONNECTIONS; i++) {
            try (NodeConnection extra = new NodeConnection(address, settings.jedis(), false)) {
                extra.open();
                String id = logIn(extra);
                if (!id.equals(sentinelId)) {
                    return List.of(new Peer(id, address, 0, false));
                }
            }
        }
        return List.of();
    }

    private Peer peer(Object entry) {
        List<?> fields = list(entry);
        return new Peer(
                field(fields, "runid"),
                address(field(fields, "ip"), field(fields, "port")),
                TimeUnit.MILLISECONDS.toNanos(Long.parseLong(field(fields, "last-hello-message"))),
                field(fields, "flags").matches(".*(s_down|disconnected).*"));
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
            String own = settings.jedis().sentinelPassword();
            return "authentication failed: check sentinelUsername and sentinelPassword"
                    + UnresolvedPlaceholders.hintFor(
                            own.isEmpty() ? settings.credentials().latest().password() : own);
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
                : ConnectionFailureText.of(error);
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
