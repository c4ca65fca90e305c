// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/** The network between one client and a server: ordered in each direction, with delays and faults. */
final class ModelWire {

    private final VirtualTime time;
    private final ClientClock client;
    private final List<Runnable> frozen = new ArrayList<>();
    private LongSupplier delayNanos = () -> 200_000;
    private long lastArrival;
    private long lastReply;
    private int connection;
    private boolean isFrozen;
    private boolean repliesLost;

    ModelWire(VirtualTime time, ClientClock client) {
        this.time = time;
        this.client = client;
    }

    void delay(LongSupplier eachWayNanos) {
        delayNanos = eachWayNanos;
    }

    /** Drops the replies in flight. Commands in flight still arrive. */
    void disconnect() {
        connection++;
    }

    void forgetOrder() {
        lastArrival = 0;
    }

    void freeze() {
        isFrozen = true;
    }

    boolean isFrozen() {
        return isFrozen;
    }

    void thaw() {
        isFrozen = false;
        while (!frozen.isEmpty()) {
            frozen.remove(0).run();
        }
    }

    void loseReplies(boolean value) {
        repliesLost = value;
    }

    void send(Runnable message) {
        lastArrival = Math.max(lastArrival, time.nanos() + delayNanos.getAsLong());
        time.schedule(
                () -> {
                    if (isFrozen) {
                        frozen.add(message);
                    } else {
                        message.run();
                    }
                },
                lastArrival - time.nanos());
    }

    void reply(Runnable message) {
        int sentOn = connection;
        lastReply = Math.max(lastReply, time.nanos() + delayNanos.getAsLong());
        if (!repliesLost) {
            time.schedule(
                    () -> {
                        if (sentOn == connection) {
                            client.receive(message);
                        }
                    },
                    lastReply - time.nanos());
        }
    }

    /** Notifications have a connection of their own, so they may overtake replies. */
    void publish(Runnable message) {
        time.schedule(() -> client.receive(message), delayNanos.getAsLong());
    }
}
