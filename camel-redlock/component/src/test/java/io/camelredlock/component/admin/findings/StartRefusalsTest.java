// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.findings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.TestRoutes;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.impl.engine.PooledExchangeFactory;
import org.apache.camel.impl.engine.PooledProcessorExchangeFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Routes that cannot work fail the start, and the error has the fix. */
@Tag("camel-contract")
final class StartRefusalsTest extends RoutesAtRest {

    private static final String TICK = "redlock:report?operation=oncePerTick";

    @ParameterizedTest
    @CsvSource({
        "step, redlock:order-${header.id}, redlock:LABEL?lockName=order-${header.id}",
        "handler, redlock:failed-${header.id}, redlock:LABEL?lockName=failed-${header.id}",
        "step, redlock:orders?lockName=order-${header.id}?timeout=2s, write &",
        "policy, order-${header.id}?timeout=2s, property of the RedlockPolicy"
    })
    void aMistypedNameIsRefused(String place, String text, String fix) {
        assertThatThrownBy(() -> start(r -> {
                    switch (place) {
                        case "step" -> r.from("direct:a").to(text);
                        case "policy" -> r.from("direct:a").policy(policy(text)).log("locked");
                        default ->
                            r.from("direct:a")
                                    .onException(Exception.class)
                                    .to(text)
                                    .end()
                                    .log("work");
                    }
                }))
                .hasStackTraceContaining(fix);
    }

    @Test
    void namesThatOnlyLookMistypedStart() throws Exception {
        start(r -> r.from("direct:controls")
                .toD("redlock:order-${header.id}?timeout=2s")
                .to("redlock:orders?lockName=order-${header.id}&timeout=2s")
                .to("redlock:orders?lockName=RAW(${header.url.replace('?timeout=', '')})")
                .to("redlock:pages?lockName=RAW(/page?id=${header.id})")
                .to("redlock:pages?lockName=RAW(https://partner/page?timeout=5)")
                .to("redlock:order-{{id:7}}"));

        assertThat(member.context.isStarted()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"master", "step", "dynamic step"})
    void pooledExchangesAreRefused(String feature) {
        pool();

        assertThatThrownBy(() -> start(r -> {
                    switch (feature) {
                        case "master" -> led(r, "a", "direct:a");
                        case "step" -> r.from("direct:a").split(r.body()).to("redlock:a");
                        default -> r.from("direct:a").toD("redlock:${body}");
                    }
                }))
                .hasStackTraceContaining("Remove camel.main.exchange-factory=pooled");
    }

    @Test
    void aPolicyStartsWithPooledExchangesButALaterMasterRouteDoesNot() throws Exception {
        pool();
        start(r -> r.from("direct:a").policy(policy("a")).log("work"));

        assertThatThrownBy(() -> member.route(TestRoutes.of(r -> led(r, "later", "direct:b"))))
                .hasStackTraceContaining("Route 'later' cannot run with pooled exchanges");
    }

    @Test
    void twoRoutesWithOneJobAreRefused() {
        assertThatThrownBy(() -> start(r -> {
                    r.from("timer:a?delay=600000").routeId("first").to(TICK);
                    r.from("timer:b?delay=600000").routeId("second").to(TICK);
                }))
                .hasStackTraceContaining("Give each job a name of its own")
                .hasStackTraceContaining("camel.redlock.acknowledged.first=shared-job-name");
    }

    @Test
    void aLaterRouteWithTheJobOfAnotherIsRefused() throws Exception {
        start(r -> r.from("timer:a?delay=600000").to(TICK));

        assertThatThrownBy(() -> member.route(TestRoutes.of(
                        r -> r.from("timer:b?delay=600000").routeId("later").to(TICK))))
                .hasStackTraceContaining("camel.redlock.acknowledged.later=shared-job-name");
    }

    private void start(LambdaRouteBuilder routes) throws Exception {
        member.addService().route(TestRoutes.of(routes)).start();
    }

    private void pool() {
        member.context.getCamelContextExtension().setExchangeFactory(new PooledExchangeFactory());
        member.context.getCamelContextExtension().setProcessorExchangeFactory(new PooledProcessorExchangeFactory());
    }

    private static RedlockPolicy policy(String resource) {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource(resource);
        return policy;
    }
}
