// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.shapes;

import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.RedlockPolicy;

/** A way to protect work. Each takes its name from a header. */
@SuppressWarnings("ImmutableEnumChecker") // The links are lambdas without state.
enum Feature {
    LOCK("lock step", (r, from, next) -> from.toD("redlock:${header.name}").to(next)),
    POLICY("`RedlockPolicy`", (r, from, next) -> {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource("${header.name}");
        from.policy(policy).to(next);
    }),
    PERMITS(
            "`permits`",
            (r, from, next) -> from.toD("redlock:${header.name}?permits=2").to(next)),
    REPOSITORY(
            "repository",
            (r, from, next) -> from.idempotentConsumer(
                            r.header(Ledger.NAME), new RedlockIdempotentRepository(next.substring("direct:".length())))
                    .to(next)),
    TICK(
            "`oncePerTick`",
            (r, from, next) ->
                    from.toD("redlock:${header.name}?operation=oncePerTick").to(next));

    final String title;
    final Shape.Link link;

    Feature(String title, Shape.Link link) {
        this.title = title;
        this.link = link;
    }
}
