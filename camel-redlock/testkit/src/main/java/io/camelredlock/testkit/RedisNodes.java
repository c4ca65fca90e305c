// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit;

import io.camelredlock.testkit.internal.replication.ClusterShards;
import io.camelredlock.testkit.internal.replication.FreshNodes;
import io.camelredlock.testkit.internal.replication.KnownEmpty;
import io.camelredlock.testkit.internal.replication.SentinelShards;
import io.camelredlock.testkit.internal.replication.Shards;
import io.camelredlock.testkit.internal.server.RedisBinary;
import io.camelredlock.testkit.internal.server.ServerSettings;
import io.camelredlock.testkit.internal.server.WindowsPort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Jedis;

/**
 * Redis masters that start and stop together: independent ones, those of Sentinel groups, or those of a Redis Cluster.
 * They stop with the JVM at the latest.
 *
 * <p>Several threads may use this class as long as they touch different nodes.
 */
public final class RedisNodes implements AutoCloseable, Iterable<RedisNode> {

    private final List<RedisNode> started;
    private final @Nullable Shards shards;
    private final List<String> keyPrefixes;
    private final List<NodeLinks> links = new CopyOnWriteArrayList<>();
    private volatile List<RedisNode> masters = List.of();

    private RedisNodes(List<RedisNode> started, @Nullable Shards shards, List<String> keyPrefixes) {
        this.started = started;
        this.shards = shards;
        this.keyPrefixes = keyPrefixes;
    }

    /** Starts this many independent masters with the default settings. */
    public static RedisNodes start(int nodes) {
        return builder().nodes(nodes).start();
    }

    /** Returns a builder for three independent masters. */
    public static Builder builder() {
        return new Builder();
    }

    /** Returns the node with this index in {@link #all}. */
    public RedisNode get(int index) {
        return masters.get(index);
    }

    /**
     * Returns the masters as of the start or the last {@link #recover}. {@link Replication#master} follows fail-overs.
     */
    public List<RedisNode> all() {
        return masters;
    }

    /** Returns the number of masters. */
    public int size() {
        return masters.size();
    }

    /** Returns the text for the option {@code nodes}: {@code host:port,host:port}, or a Sentinel or cluster URI. */
    public String addresses() {
        return shards == null ? join(masters) : shards.uri(join(shards.witnesses()));
    }

    private static String join(List<RedisNode> nodes) {
        return nodes.stream().map(RedisNode::address).collect(Collectors.joining(","));
    }

    /** Returns the control of replicas and fail-overs. Requires {@link Builder#sentinel} or {@link Builder#cluster}. */
    public Replication replication() {
        if (shards == null) {
            throw new IllegalStateException(
                    "independent masters have no replicas; use builder().sentinel() or builder().cluster()");
        }
        return shards;
    }

    @Override
    public Iterator<RedisNode> iterator() {
        return masters.iterator();
    }

    /** Returns {@link #all} as a stream. */
    public Stream<RedisNode> stream() {
        return masters.stream();
    }

    /**
     * Starts a proxy in front of each master, for faults that hit one client only. The proxies close with the nodes.
     */
    public NodeLinks links() {
        NodeLinks ofOneClient = new NodeLinks(stream().map(RedisNode::newProxy).toList());
        links.add(ofOneClient);
        return ofOneClient;
    }

    /**
     * Undoes all faults but CONFIG SET and promotions: thaws and restarts the nodes, empties them and marks them as at
     * the start, also for each key prefix that an engine of this JVM has used on them.
     */
    public void recover() {
        links.forEach(NodeLinks::restore);
        if (shards != null) {
            shards.heal();
        }
        prepareMasters(node -> node.recover(() -> FreshNodes.empty(this, node, keyPrefixes)));
    }

    private void prepareMasters(Consumer<RedisNode> preparation) {
        masters = shards == null ? List.copyOf(started) : shards.masters();
        masters.forEach(preparation);
        if (shards != null) {
            KnownEmpty.mark(shards, keyPrefixes);
        }
        FreshNodes.watch(this, masters, addresses(), links, keyPrefixes);
    }

    /** Stops all nodes, including frozen ones. */
    @Override
    public void close() {
        FreshNodes.forget(this);
        links.forEach(NodeLinks::close);
        started.forEach(RedisNode::close);
        if (shards != null) {
            shards.close();
        }
    }

    /** Returns the {@link #addresses}. */
    @Override
    public String toString() {
        return addresses();
    }

    /** The settings of the nodes. Each {@link #start} starts new nodes. Not thread-safe. */
    public static final class Builder {

        private final List<String> arguments = new ArrayList<>();
        private final List<String> sentinelLines = new ArrayList<>();
        private OptionalInt count = OptionalInt.empty();
        private Layout layout = Layout.INDEPENDENT;
        private String password = "";
        private @Nullable String sentinelPassword;
        private Duration failureTimeout = Duration.ofSeconds(2);
        private RedisBackend backend = RedisBackend.configured();
        private List<String> keyPrefixes = List.of("redlock:");
        private Consumer<Jedis> marker = _ -> {};
        private boolean proxied;

        private enum Layout {
            INDEPENDENT,
            SENTINEL,
            CLUSTER
        }

        private Builder() {}

        /** Sets the number of masters. The default is three, or one with {@link #sentinel}. */
        public Builder nodes(int count) {
            if (count < 1) {
                throw new IllegalArgumentException("nodes: " + count + " is less than 1");
            }
            this.count = OptionalInt.of(count);
            return this;
        }

        /**
         * Gives each master a replica and starts three Sentinels. The groups are named mymaster, mymaster1 and so on.
         */
        public Builder sentinel() {
            this.layout = Layout.SENTINEL;
            return this;
        }

        /**
         * Gives each master a replica and joins them in a Redis Cluster. Automatic fail-over requires three masters.
         */
        public Builder cluster() {
            this.layout = Layout.CLUSTER;
            return this;
        }

        /**
         * Sets Sentinel's {@code down-after-milliseconds} or the {@code cluster-node-timeout}. The default is two
         * seconds.
         */
        public Builder failureTimeout(Duration timeout) {
            if (timeout.toMillis() < 1) {
                throw new IllegalArgumentException("failureTimeout: " + timeout + " is less than 1 ms");
            }
            this.failureTimeout = timeout;
            return this;
        }

        /**
         * Sets the source of independent masters, overriding the system properties. Replicated nodes are always
         * embedded.
         */
        public Builder backend(RedisBackend backend) {
            this.backend = backend;
            return this;
        }

        /** Sets the password that all nodes require. */
        public Builder password(String password) {
            this.password = password;
            return this;
        }

        /** Sets the password of the Sentinels, empty for none. The default is the {@link #password} of the nodes. */
        public Builder sentinelPassword(String password) {
            this.sentinelPassword = password;
            return this;
        }

        /** Adds lines to each Sentinel's configuration file, such as {@code "user app on >secret +sentinel +info"}. */
        public Builder sentinelConfig(String... lines) {
            sentinelLines.addAll(List.of(lines));
            return this;
        }

        /** Adds redis-server arguments for masters and replicas, such as {@code "--appendonly", "yes"}. */
        public Builder arguments(String... arguments) {
            this.arguments.addAll(List.of(arguments));
            return this;
        }

        /** Puts a proxy in front of each independent master, so that a test can cut it off or delay its replies. */
        public Builder proxied() {
            this.proxied = true;
            return this;
        }

        /**
         * Marks the masters as known to be empty for engines with these key prefixes, in database 0, so that the first
         * holder does not wait. The default, {@code redlock:}, also covers engines of this JVM with any other prefix or
         * database. Independent masters are marked only if redlock-jedis is on the class path.
         */
        public Builder knownEmptyFor(String... keyPrefixes) {
            this.keyPrefixes = List.of(keyPrefixes);
            return this;
        }

        /**
         * Replaces {@link #knownEmptyFor} by a function that marks a master at the start and after each {@link
         * RedisNodes#recover}.
         */
        public Builder knownEmpty(Consumer<Jedis> marker) {
            this.marker = marker;
            return knownEmptyFor();
        }

        /** Leaves the nodes unmarked, so that a client must assume that they have just lost their data. */
        public Builder unknown() {
            return knownEmpty(_ -> {});
        }

        /** Starts the nodes and returns when all of them answer. Refuses given nodes that hold any key. */
        public RedisNodes start() {
            if (proxied && layout != Layout.INDEPENDENT) {
                throw new IllegalStateException(
                        "proxied: Sentinels and clusters name their masters directly; use Replication.isolate");
            }
            if (layout != Layout.INDEPENDENT && RedisBinary.isWindowsPort()) {
                throw WindowsPort.onlyIndependent();
            }
            List<RedisNode> started = new ArrayList<>();
            Shards shards = shards(settings -> launch(RedisBackend.EMBEDDED, settings, marker, started));
            RedisNodes nodes = new RedisNodes(started, shards, keyPrefixes);
            ServerSettings settings = new ServerSettings(password, arguments);
            int masters = count.orElse(layout == Layout.SENTINEL ? 1 : 3);
            try {
                if (shards == null) {
                    launch(
                            backend,
                            Collections.nCopies(masters, settings),
                            marker.andThen(KnownEmpty.marker(keyPrefixes)),
                            started);
                } else {
                    shards.start(masters, settings);
                }
                nodes.prepareMasters(RedisNode::markKnownEmpty);
                return nodes;
            } catch (RuntimeException e) {
                nodes.close();
                throw e;
            }
        }

        private @Nullable Shards shards(Shards.Launcher launcher) {
            return switch (layout) {
                case INDEPENDENT -> null;
                case SENTINEL ->
                    new SentinelShards(
                            launcher,
                            failureTimeout,
                            sentinelPassword == null ? password : sentinelPassword,
                            sentinelLines);
                case CLUSTER -> new ClusterShards(launcher, failureTimeout);
            };
        }

        private List<RedisNode> launch(
                RedisBackend source, List<ServerSettings> settings, Consumer<Jedis> mark, List<RedisNode> started) {
            List<RedisNode> nodes = source.start(settings).stream()
                    .map(server -> new RedisNode(server, settings.getFirst().password(), mark, proxied))
                    .toList();
            started.addAll(nodes);
            return nodes;
        }
    }
}
