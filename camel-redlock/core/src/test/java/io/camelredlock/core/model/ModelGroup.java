// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.RedlockOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * One node that consists of a master and an asynchronous replica: a Sentinel group, a cluster cell, or the servers behind one
 * address. After a fail-over both servers accept writes until {@link #demote} is called.
 */
public final class ModelGroup {

    /** How clients find the master. */
    public enum Kind {
        /** Five Sentinels, of which clients list three. */
        SENTINEL(5, 3),
        CLUSTER(6, 6),
        ADDRESS(0, 0);

        private final int witnesses;
        private final int listed;

        Kind(int witnesses, int listed) {
            this.witnesses = witnesses;
            this.listed = listed;
        }
    }

    /** A server in the configuration epoch that made it master. */
    public record Master(ModelServer server, int epoch, long sinceNanos) {}

    /** How long a look-up of the address may return a replaced master. */
    public static final Duration ADDRESS_LAG = Duration.ofMillis(1_500);

    private final VirtualTime time;
    private final Kind kind;
    private final List<Master> masters = new ArrayList<>();
    private final List<ModelWitness> witnesses;
    private ModelServer standby;

    public ModelGroup(VirtualTime time, Kind kind, ModelServer first) {
        this.time = time;
        this.kind = kind;
        Master master = new Master(first, 0, 0);
        masters.add(master);
        witnesses = Stream.generate(() -> new ModelWitness(time, master))
                .limit(kind.witnesses)
                .toList();
        standby = first.newReplica();
    }

    /** Makes a client's connection follow this group's master. */
    public void route(ModelNode link, ClientClock clock, RedlockOptions options) {
        if (kind == Kind.ADDRESS) {
            new ModelAddressRoute(this, link, clock, options).start();
        } else {
            new ModelWitnessRoute(this, listed(), link, clock).start(options);
        }
    }

    Kind kind() {
        return kind;
    }

    VirtualTime time() {
        return time;
    }

    public Master master() {
        return masters.get(masters.size() - 1);
    }

    Master masterAt(long nanos) {
        int epoch = masters.size() - 1;
        while (epoch > 0 && masters.get(epoch).sinceNanos() > nanos) {
            epoch--;
        }
        return masters.get(epoch);
    }

    /** The replica, or the replaced master. */
    public ModelServer standby() {
        return standby;
    }

    public List<ModelWitness> witnesses() {
        return witnesses;
    }

    /** The witnesses that every client asks (S-M6, S-K2). */
    public List<ModelWitness> listed() {
        return witnesses.subList(0, kind.listed);
    }

    /** The standby becomes a replica, if it is none yet, and catches up. It misses all later writes. */
    public void demote() {
        standby.replicate(master().server());
    }

    /**
     * Makes the standby the master without telling any witness. A replaced master that was never demoted returns with its old data
     * and identity. Behind one address no client could detect that, so there it is demoted first.
     */
    public Master failOver() {
        if (kind == Kind.ADDRESS && !standby.isReplica()) {
            demote();
        }
        ModelServer next = standby;
        standby = master().server();
        next.promote();
        masters.add(new Master(next, masters.size(), time.nanos()));
        return master();
    }

    /** Every witness learns of the present master and hears from its peers. */
    public void converge() {
        witnesses.forEach(witness -> witness.learn(master()));
        witnesses.forEach(witness -> witnesses.forEach(witness::helloFrom));
    }
}
