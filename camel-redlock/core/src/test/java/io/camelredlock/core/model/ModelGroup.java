// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One node that consists of a master and an asynchronous replica: a Sentinel group, a cluster cell, or the servers
 * behind one address. After a fail-over both servers accept writes until {@link #demote} is called.
 */
public final class ModelGroup {

    /** How clients find the master. */
    public enum Kind {
        /** Five Sentinels, of which clients list three. */
        SENTINEL(5, 3),
        CLUSTER(6, 6),
        /** An address that follows the master. Clients set {@code addressLag}. */
        ADDRESS(0, 0),
        /** The same with default options. */
        ADDRESS_BY_DEFAULT(0, 0),
        /** A server's own port on the clients' machine, with default options. It never moves. */
        FIXED(0, 0),
        /** A server whose clients set {@code addressLag} to 0. */
        NEVER_MOVES(0, 0);

        private final int witnesses;
        private final int listed;

        Kind(int witnesses, int listed) {
            this.witnesses = witnesses;
            this.listed = listed;
        }

        public boolean hasWitnesses() {
            return witnesses > 0;
        }

        public boolean failsOver() {
            return this != FIXED && this != NEVER_MOVES;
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
    private final Set<ModelServer> withoutReplica = new HashSet<>();

    private final List<ModelServer> servers;
    private ModelServer standby;
    private long unnoticedNanos;
    private int spareReplicas;
    private boolean hidesReplicas;
    private Duration longestStaleness = ADDRESS_LAG;

    public ModelGroup(VirtualTime time, Kind kind, ModelServer first) {
        this.time = time;
        this.kind = kind;
        Master master = new Master(first, 0, 0);
        masters.add(master);
        witnesses = Stream.generate(() -> new ModelWitness(time, master))
                .limit(kind.witnesses)
                .toList();
        standby = first.newReplica();
        servers = List.of(first, standby);
        converge();
    }

    public Kind kind() {
        return kind;
    }

    public VirtualTime time() {
        return time;
    }

    public Master master() {
        return masters.getLast();
    }

    public Master masterAt(long nanos) {
        int epoch = masters.size() - 1;
        while (epoch > 0 && masters.get(epoch).sinceNanos() > nanos) {
            epoch--;
        }
        return masters.get(epoch);
    }

    /** Both servers, in a fixed order. */
    public List<ModelServer> servers() {
        return servers;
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
        withoutReplica.remove(standby);
        traces(standby).replicateModes(traces(master().server()));
    }

    /** What the clients that used the server have left there. */
    public ModelTraces traces(ModelServer server) {
        return server.traces();
    }

    /** Whether the server was replaced, and has not been a replica since. */
    public boolean hasLostReplicas(ModelServer server) {
        return withoutReplica.contains(server);
    }

    /** How many replicas the server shows as online; -1 if it shows that it has lost all. */
    public int replicas(ModelServer server) {
        if (!kind.failsOver() || hidesReplicas) {
            return 0;
        }
        boolean isUnnoticed = server.equals(standby) && time.nanos() - master().sinceNanos() < unnoticedNanos;
        if (standby.isReplica() || isUnnoticed) {
            return 1 + spareReplicas;
        }
        if (!hasLostReplicas(server)) {
            return 0;
        }
        return spareReplicas == 0 ? -1 : spareReplicas;
    }

    /** Gives each master a second replica, which is never promoted and stays with a replaced master. */
    public void addSpareReplica() {
        spareReplicas = 1;
    }

    /** From now on no server shows a replica, as behind some managed services. */
    public void hideReplicas() {
        hidesReplicas = true;
    }

    /** How long a look-up may return a replaced master. */
    public Duration longestStaleness() {
        return longestStaleness;
    }

    /** Lets look-ups be as stale as clients assume if they do not set {@code addressLag}. */
    public void allowStaleLookUps() {
        longestStaleness = Duration.ofSeconds(60);
    }

    /** Lets a replaced master notice the loss of its replica only after this time, as in a network partition. */
    public void noticeLossAfter(Duration silence) {
        unnoticedNanos = silence.toNanos();
    }

    /**
     * Makes the standby the master without telling any witness. A replaced master that was never demoted returns with
     * its old data and identity.
     */
    public Master failOver() {
        ModelServer next = standby;
        standby = master().server();
        withoutReplica.add(standby);
        next.promote();
        masters.add(new Master(next, masters.size(), time.nanos()));
        return master();
    }

    /**
     * Moves the address to a server that has run for a day, was never used and is no replica. The old master runs on.
     */
    public void migrate() {
        standby = master().server();
        masters.add(new Master(standby.newUnused(), masters.size(), time.nanos()));
    }

    /** Every witness learns of the present master and hears from its peers. */
    public void converge() {
        witnesses.forEach(witness -> witness.learn(master()));
        witnesses.forEach(witness -> witnesses.forEach(witness::helloFrom));
    }
}
