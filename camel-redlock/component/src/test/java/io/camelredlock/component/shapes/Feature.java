// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.shapes;

import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.RedlockLeadershipPolicy;
import io.camelredlock.component.RedlockPolicy;

/** A way to protect work. */
@SuppressWarnings("ImmutableEnumChecker") // The links are lambdas without state.
enum Feature {
    LOCK("lock step", j -> j.from().toD("redlock:" + j.resource()).to(j.next())),
    POLICY("`RedlockPolicy`", j -> {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource(j.resource());
        j.from().policy(policy).to(j.next());
    }),
    PERMITS(
            "`permits`",
            j -> j.from().toD("redlock:" + j.resource() + "?permits=2").to(j.next())),
    REPOSITORY(
            "repository",
            j -> j.from()
                    .idempotentConsumer(j.r().simple(j.resource()), new RedlockIdempotentRepository("orders"))
                    .to(j.next())),
    TICK(
            "`oncePerTick`",
            j -> j.from()
                    .toD("redlock:" + j.resource() + "?operation=oncePerTick")
                    .to(j.next())),
    /** A follower has no consumer, and drops the message. */
    MASTER("`master:`", j -> {
        String namespace = j.ledger().played.name();
        String uri = "direct:" + namespace + "?block=false&failIfNoConsumers=false";
        j.from().to(uri);
        Joint.route(j.r(), "master:" + namespace + ":" + uri, namespace)
                .routePolicy(new RedlockLeadershipPolicy())
                .to(j.next());
    });

    final String title;
    final Joint.Link link;

    Feature(String title, Joint.Link link) {
        this.title = title;
        this.link = link;
    }
}
