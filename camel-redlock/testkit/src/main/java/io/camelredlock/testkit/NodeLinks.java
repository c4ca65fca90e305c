// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * One client's proxies, one per node. A fault injected here affects only this client.
 *
 * <p>Thread-safe.
 */
public final class NodeLinks implements AutoCloseable {

    private final List<FaultProxy> proxies;

    NodeLinks(List<FaultProxy> proxies) {
        this.proxies = List.copyOf(proxies);
    }

    /** Returns the proxy to the node with this index. */
    public FaultProxy to(int index) {
        return proxies.get(index);
    }

    /** Returns all proxies in the order of the nodes. */
    public List<FaultProxy> all() {
        return proxies;
    }

    /** Returns this client's value for the option {@code nodes}: {@code host:port,host:port}. */
    public String addresses() {
        return proxies.stream().map(FaultProxy::address).collect(Collectors.joining(","));
    }

    /** Adds this latency to both directions of all proxies. */
    public void delay(Duration eachWay) {
        proxies.forEach(proxy -> proxy.delay(eachWay));
    }

    /** Cuts the client off from all nodes, without closing anything. */
    public void cut() {
        proxies.forEach(FaultProxy::cut);
    }

    /** Ends all faults but the delays. */
    public void heal() {
        proxies.forEach(FaultProxy::heal);
    }

    /** Breaks all connections and gives the ports back. */
    @Override
    public void close() {
        proxies.forEach(FaultProxy::close);
    }

    /** The addresses. */
    @Override
    public String toString() {
        return addresses();
    }

    void restore() {
        proxies.forEach(FaultProxy::restore);
    }
}
