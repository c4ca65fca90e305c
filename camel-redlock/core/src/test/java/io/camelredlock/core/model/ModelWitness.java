// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A Sentinel or a cluster node. It names the newest master that it has heard of, which may be an old one. */
public final class ModelWitness {

    private static final long LONG_AGO = -Duration.ofDays(1).toNanos();

    private final VirtualTime time;
    private final ModelGroup.Master inFile;
    private final Map<ModelWitness, Long> hellos = new HashMap<>();
    private final Set<ModelWitness> unheard = new HashSet<>();
    private ModelGroup.Master named;
    private long startedNanos = LONG_AGO;
    private long resetNanos = LONG_AGO;
    private long recoversFromNanos;

    ModelWitness(VirtualTime time, ModelGroup.Master first) {
        this.time = time;
        this.inFile = first;
        this.named = first;
    }

    public ModelGroup.Master named() {
        return named;
    }

    public long startedNanos() {
        return startedNanos;
    }

    public long resetNanos() {
        return resetNanos;
    }

    /** The time of the peer's last hello, or null if this witness does not know the peer. */
    public @Nullable Long lastHello(ModelWitness peer) {
        return hellos.get(peer);
    }

    public void learn(ModelGroup.Master master) {
        if (master.epoch() > named.epoch()) {
            named = master;
        }
    }

    public void helloFrom(ModelWitness peer) {
        learn(peer.named);
        if (!peer.equals(this)) {
            hellos.put(peer, time.nanos());
        }
        if (time.nanos() >= recoversFromNanos) {
            unheard.remove(peer);
        }
    }

    /** SENTINEL RESET: it forgets its peers, but keeps the master and the epoch. */
    public void reset() {
        hellos.clear();
        resetNanos = time.nanos();
    }

    /** Restarts with its original configuration file, and so forgets all fail-overs. */
    public void restart(List<ModelWitness> peers, Duration longestHold) {
        reset();
        named = inFile;
        startedNanos = time.nanos();
        recoversFromNanos = startedNanos + longestHold.toNanos();
        unheard.addAll(peers);
        unheard.remove(this);
    }

    /**
     * Whether another Sentinel may restart: all peers have greeted this one, at least the longest hold after its
     * restart.
     */
    public boolean hasRecovered() {
        return unheard.isEmpty();
    }
}
