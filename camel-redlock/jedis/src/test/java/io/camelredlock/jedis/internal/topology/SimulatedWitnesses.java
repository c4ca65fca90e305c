// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.model.ClientClock;
import io.camelredlock.core.model.ModelGroup;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.model.ModelRoute;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.model.VirtualTime;
import io.camelredlock.core.spi.Mandate;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Asks model witnesses in virtual time, one question at a time each, and lets {@link MajorityMaster} choose the
 * masters.
 */
abstract class SimulatedWitnesses {

    private final VirtualTime time;
    private final ClientClock clock;
    private final RedlockOptions options;
    private final boolean[] isAsked;
    private IntToLongFunction delays = witness -> 0;

    SimulatedWitnesses(ModelGroup group, ClientClock clock, RedlockOptions options) {
        this.time = group.time();
        this.clock = clock;
        this.options = options;
        this.isAsked = new boolean[group.listed().size()];
    }

    /** Reads the witness now, and returns what the client does when the answer arrives. */
    abstract Runnable answer(int witness, long askedNanos);

    /** The question to this witness has failed. */
    void failed(int witness) {}

    /** Counts the answers that have arrived. */
    abstract void count();

    final void start() {
        ask();
        clock.repeat(this::ask, options.ttl().toNanos() / 8);
    }

    private void ask() {
        long askedNanos = clock.nanos();
        for (int number = 0; number < isAsked.length; number++) {
            if (!isAsked[number]) {
                ask(number, askedNanos);
            }
        }
        count();
    }

    private void ask(int witness, long askedNanos) {
        long delay = delays.applyAsLong(witness);
        if (delay == 0) {
            answer(witness, askedNanos).run();
        } else if (delay < 0) {
            failed(witness);
        } else {
            isAsked[witness] = true;
            time.schedule(() -> deliver(witness, answer(witness, askedNanos), delay / 2), delay / 2);
        }
    }

    private void deliver(int witness, Runnable answer, long delay) {
        clock.schedule(
                () -> {
                    isAsked[witness] = false;
                    answer.run();
                    count();
                },
                delay);
    }

    /** The route of one link. */
    final class Route implements ModelRoute {
        private final MajorityMaster majority = new MajorityMaster(options.shortestMaxTtl());
        private final List<ModelServer> servers;
        private final ModelNode link;
        private final int node;
        private @Nullable MasterAddress master;

        Route(ModelGroup group, ModelNode link, int node) {
            this.servers = group.servers();
            this.link = link;
            this.node = node;
            link.route(this);
        }

        /** The number of this master among all servers, which is also its port. */
        int number(ModelGroup.Master master) {
            return 2 * node + servers.indexOf(master.server());
        }

        void count(List<WitnessReport> reports) {
            if (majority.count(reports, clock.nanos())) {
                master = majority.term().orElseThrow().master();
                int port = master.address().port();
                link.connect(servers.get(port % 2));
            }
        }

        @Override
        public @Nullable Mandate mandate() {
            MajorityMaster.MasterTerm term = majority.term().orElse(null);
            return term != null && term.isValid(clock.nanos())
                    ? new Mandate(OptionalLong.of(term.askedNanos()), Duration.ZERO)
                    : null;
        }

        @Override
        public String epoch() {
            return Objects.requireNonNull(master).epoch();
        }

        @Override
        public boolean acceptsMarkerOf(String markerEpoch) {
            return master == null || master.acceptsMarkerOf(markerEpoch);
        }

        @Override
        public void redirected(String code) {
            if (code.equals(ModelServer.MOVED)) {
                ask();
            }
        }

        @Override
        public OptionalLong checkedNanos() {
            return OptionalLong.of(majority.term().orElseThrow().askedNanos());
        }

        @Override
        public void checkSoon() {
            ask();
        }

        @Override
        public void delayAnswers(IntToLongFunction nanosByWitness) {
            delays = nanosByWitness;
        }
    }
}
