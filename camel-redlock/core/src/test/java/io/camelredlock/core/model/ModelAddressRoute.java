// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.Mandate;
import io.camelredlock.core.RedlockOptions;
import java.util.OptionalLong;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/** Follows one address whose look-ups may be out of date by {@link ModelGroup#ADDRESS_LAG} (S-D1 to S-D3). */
final class ModelAddressRoute implements ModelRoute {

    private final ModelGroup group;
    private final ModelNode link;
    private final ClientClock clock;
    private final long maxTtlNanos;
    private final Mandate afterPromotion;
    private IntToLongFunction delays = service -> 0;
    private long probedNanos;

    ModelAddressRoute(ModelGroup group, ModelNode link, ClientClock clock, RedlockOptions options) {
        this.group = group;
        this.link = link;
        this.clock = clock;
        maxTtlNanos = options.shortestMaxTtl().toNanos();
        afterPromotion =
                new Mandate(OptionalLong.empty(), options.longestMaxTtl().plus(ModelGroup.ADDRESS_LAG));
    }

    void start() {
        link.route(this);
        probe();
        clock.repeat(this::probe, maxTtlNanos * 9 / 10);
    }

    private void probe() {
        long stale = Math.min(delays.applyAsLong(0), ModelGroup.ADDRESS_LAG.toNanos());
        if (stale < 0) {
            return;
        }
        probedNanos = clock.nanos();
        ModelServer found = group.masterAt(group.time().nanos() - stale).server();
        if (found != link.server()) {
            link.connect(found);
        }
    }

    @Override
    public @Nullable Mandate mandate() {
        return clock.nanos() - probedNanos > maxTtlNanos ? null : Mandate.PERMANENT;
    }

    @Override
    public Mandate onPromotedServer(Mandate sentWith) {
        return afterPromotion;
    }

    @Override
    public void redirected(String code) {
        probe();
    }

    @Override
    public void delayAnswers(IntToLongFunction nanosByWitness) {
        delays = nanosByWitness;
    }
}
