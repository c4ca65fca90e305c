// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.clients;

import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.Stream;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Protocol;

/**
 * The base of all ratios: the caller writes {@code SET NX PX} to all nodes and reads all replies, then does the same
 * with compare-and-delete. Each caller has its own connections. This is no safe lock: it has no clock, and one frozen
 * node stops it.
 */
public final class FanOut implements LockClient {

    public static final String NAME = "fan-out";

    private static final String IF_OWNED = "if redis.call('GET', KEYS[1]) == ARGV[1] then ";
    private static final String DELETE = "return redis.call('DEL', KEYS[1]) end";
    private static final String PUBLISH = "redis.call('PUBLISH', KEYS[1], '') ";

    private final List<HostAndPort> nodes;
    private final ConcurrentMap<Integer, List<Wire>> wires = new ConcurrentHashMap<>();

    FanOut(String addresses) {
        nodes = Stream.of(addresses.split(",")).map(HostAndPort::from).toList();
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Runnable acquire(int caller) {
        String name = Callers.resource(this, caller);
        String token = Callers.token();
        if (exchange(caller, set(name, token)) < nodes.size()) {
            throw Callers.refused();
        }
        return () -> exchange(caller, eval(IF_OWNED + DELETE, name, token));
    }

    /** Waits for a message from the node that the holder releases last. */
    @Override
    public Runnable lock(String name) {
        String token = Callers.token();
        Wire subscription = new Wire(nodes.getLast());
        subscription.write(new CommandArguments(Protocol.Command.SUBSCRIBE).add(name));
        subscription.read();
        int granted = exchange(0, set(name, token));
        if (granted <= nodes.size() / 2) {
            subscription.read();
        }
        while (granted <= nodes.size() / 2) {
            granted += exchange(0, set(name, token));
        }
        return () -> {
            exchange(0, eval(IF_OWNED + PUBLISH + DELETE, name, token));
            subscription.close();
        };
    }

    @Override
    public void hold(String name) {
        throw new UnsupportedOperationException("the fan-out does not extend locks");
    }

    @Override
    public void close() {
        wires.values().forEach(own -> own.forEach(Wire::close));
    }

    /** Returns the number of nodes on which the command succeeded. */
    private int exchange(int caller, CommandArguments command) {
        List<Wire> own = wires.computeIfAbsent(
                caller, absent -> nodes.stream().map(Wire::new).toList());
        own.forEach(wire -> wire.write(command));
        int succeeded = 0;
        for (Wire wire : own) {
            succeeded += wire.read() == null ? 0 : 1;
        }
        return succeeded;
    }

    private static CommandArguments set(String name, String token) {
        return new CommandArguments(Protocol.Command.SET).addObjects(name, token, "NX", "PX", "10000");
    }

    private static CommandArguments eval(String script, String name, String token) {
        return new CommandArguments(Protocol.Command.EVAL).addObjects(script, "1", name, token);
    }
}
