// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A Sentinel or a cluster node. It names the newest master that it has heard of, which may be an old one. */
public final class ModelWitness {

    private final VirtualTime time;
    private final ModelGroup.Master inFile;
    private final Set<ModelWitness> unheard = new HashSet<>();
    private final List<Consumer<ModelGroup.Master>> subscribers = new ArrayList<>();
    private ModelGroup.Master named;
    private long quarantineEnd;

    ModelWitness(VirtualTime time, ModelGroup.Master first) {
        this.time = time;
        this.inFile = first;
        this.named = first;
    }

    /** Learns of a fail-over and publishes {@code +switch-master}. */
    public void learn(ModelGroup.Master master) {
        if (master.epoch() > named.epoch()) {
            named = master;
            subscribers.forEach(subscriber -> subscriber.accept(master));
        }
    }

    void subscribe(Consumer<ModelGroup.Master> subscriber) {
        subscribers.add(subscriber);
    }

    /** Restarts with its original configuration file. It counts again when its peers have greeted it after the quarantine (S-M5). */
    public void restart(List<ModelWitness> peers, Duration quarantine) {
        named = inFile;
        quarantineEnd = time.nanos() + quarantine.toNanos();
        unheard.addAll(peers);
        unheard.remove(this);
    }

    public void helloFrom(ModelWitness peer) {
        learn(peer.named);
        if (time.nanos() >= quarantineEnd) {
            unheard.remove(peer);
        }
    }

    public boolean hasRecovered() {
        return unheard.isEmpty();
    }

    /** The master that it names, or null if clients must ignore it. */
    ModelGroup.@Nullable Master answer() {
        return hasRecovered() ? named : null;
    }
}
