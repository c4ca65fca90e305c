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
    private long slowNanos = Long.MAX_VALUE;
    private long troubleNanos;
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

    /** Counts a message that takes longer as trouble. */
    void expectWithin(long eachWayNanos) {
        slowNanos = eachWayNanos;
    }

    /** Notes that a command could not get through at this moment. */
    void noteTrouble() {
        troubleNanos = Math.max(troubleNanos, time.nanos());
    }

    boolean isWellSince(long nanos) {
        return !isFrozen && !repliesLost && troubleNanos <= nanos;
    }

    private long arrival(long afterNanos) {
        long arrival = Math.max(afterNanos, time.nanos() + delayNanos.getAsLong());
        if (arrival - time.nanos() > slowNanos) {
            troubleNanos = Math.max(troubleNanos, arrival);
        }
        return arrival;
    }

    /** Drops the replies in flight. Commands in flight still arrive. */
    void disconnect() {
        connection++;
        noteTrouble();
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
        if (isFrozen) {
            noteTrouble();
        }
        isFrozen = false;
        while (!frozen.isEmpty()) {
            frozen.remove(0).run();
        }
    }

    void loseReplies(boolean value) {
        if (repliesLost) {
            noteTrouble();
        }
        repliesLost = value;
    }

    void send(Runnable message) {
        lastArrival = arrival(lastArrival);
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
        lastReply = arrival(lastReply);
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
