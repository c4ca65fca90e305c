// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.Mandate;
import io.camelredlock.core.RedlockOptions;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/** Follows the master that a majority of witnesses names (S-M1, S-M7, S-M8, S-K2, S-K3). */
final class ModelWitnessRoute implements ModelRoute {

    private final ModelGroup group;
    private final List<ModelWitness> witnesses;
    private final ModelNode link;
    private final ClientClock clock;
    private IntToLongFunction delays = witness -> 0;
    private @Nullable Mandate mandate;
    private long askedNanos = -1;
    private long maxTtlNanos;
    private int epoch = -1;

    ModelWitnessRoute(ModelGroup group, List<ModelWitness> witnesses, ModelNode link, ClientClock clock) {
        this.group = group;
        this.witnesses = witnesses;
        this.link = link;
        this.clock = clock;
    }

    void start(RedlockOptions options) {
        maxTtlNanos = options.shortestMaxTtl().toNanos();
        link.route(this);
        if (group.kind() == ModelGroup.Kind.SENTINEL) {
            witnesses.get(0).subscribe(announced -> deliver(0, () -> ask()));
        }
        ask();
        clock.repeat(this::ask, options.ttl().toNanos() / 8);
    }

    private void ask() {
        Poll poll = new Poll();
        for (int number = 0; number < witnesses.size() && !poll.isDecided; number++) {
            int witness = number;
            long delay = delays.applyAsLong(witness);
            if (delay == 0) {
                poll.count(witnesses.get(witness).answer());
            } else if (delay > 0) {
                group.time().schedule(() -> answer(witness, poll), delay);
            }
        }
    }

    private void answer(int witness, Poll poll) {
        ModelGroup.Master named = witnesses.get(witness).answer();
        deliver(witness, () -> poll.count(named));
    }

    private void deliver(int witness, Runnable message) {
        long delay = delays.applyAsLong(witness);
        if (delay >= 0) {
            clock.schedule(message, delay);
        }
    }

    private void follow(ModelGroup.Master master, long sinceNanos) {
        if (sinceNanos < askedNanos) {
            return;
        }
        askedNanos = sinceNanos;
        mandate = new Mandate(OptionalLong.of(sinceNanos), Duration.ZERO);
        if (master.epoch() != epoch) {
            epoch = master.epoch();
            link.connect(master.server());
        }
    }

    @Override
    public @Nullable Mandate mandate() {
        return mandate;
    }

    @Override
    public boolean mayMark() {
        return clock.nanos() - askedNanos < maxTtlNanos;
    }

    @Override
    public int epoch() {
        return epoch;
    }

    @Override
    public void redirected(String code) {
        if (code.equals(ModelServer.MOVED)) {
            ask();
        }
    }

    @Override
    public void delayAnswers(IntToLongFunction nanosByWitness) {
        delays = nanosByWitness;
    }

    /** One question to all witnesses. */
    private final class Poll {
        private final long startNanos = clock.nanos();
        private final int[] epochs = new int[witnesses.size()];
        private int answers;
        private boolean isDecided;

        void count(ModelGroup.@Nullable Master named) {
            if (named == null || isDecided) {
                return;
            }
            epochs[answers++] = named.epoch();
            int agreeing = 0;
            for (int i = 0; i < answers; i++) {
                agreeing += epochs[i] == named.epoch() ? 1 : 0;
            }
            isDecided = agreeing > witnesses.size() / 2;
            if (isDecided) {
                follow(named, startNanos);
            }
        }
    }
}
