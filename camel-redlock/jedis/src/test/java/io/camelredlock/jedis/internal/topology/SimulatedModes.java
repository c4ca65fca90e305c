// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.model.ClientClock;
import io.camelredlock.core.model.Confirming;
import io.camelredlock.core.model.ModelGroup;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.model.ModelTraces;
import io.camelredlock.core.model.Replication;
import io.camelredlock.core.spi.Confirmation;
import io.camelredlock.jedis.internal.data.PeerTakeoverModes;
import java.time.Duration;
import java.util.Optional;

/** Feeds {@link PeerTakeoverModes} with the notes on the server that a client uses (S-J7). */
final class SimulatedModes implements Confirming {

    private final ModelGroup group;
    private final ModelNode link;
    private final ClientClock clock;
    private final RedlockOptions options;
    private final Duration life;
    private final PeerTakeoverModes modes;
    private int notedOn = -1;
    private long notedNanos;

    SimulatedModes(ModelGroup group, ModelNode link, ClientClock clock, RedlockOptions options) {
        this.group = group;
        this.link = link;
        this.clock = clock;
        this.options = options;
        this.life = options.maxTtl().multipliedBy(3);
        this.modes = new PeerTakeoverModes(options.takeover().hasRollCall(), life.plus(options.longestHold()));
    }

    @Override
    public void beforeSending(int connection) {
        long silentNanos = clock.nanos() - notedNanos;
        // A real connection does not outlast a silence of maxTtl (S-D2, S-M8).
        boolean isArrival =
                connection != notedOn || silentNanos > options.maxTtl().toNanos();
        if (!link.server().isReplica()
                && (isArrival || silentNanos > options.maxTtl().toNanos() / 2)) {
            notedOn = connection;
            notedNanos = clock.nanos();
            ModelTraces notes = group.traces(link.server());
            notes.noteMode(
                    PeerTakeoverModes.word(
                            options.takeover(), options.takeover().hasRollCall()),
                    life);
            modes.saw(notes.modes(), notedNanos);
        }
    }

    @Override
    public Optional<Confirmation> confirm(long checkedNanos, Replication shown, long sentNanos) {
        return modes.confirm(checkedNanos, shown.lag(), shown.replicas(), shown.suspectLag(), sentNanos);
    }
}
