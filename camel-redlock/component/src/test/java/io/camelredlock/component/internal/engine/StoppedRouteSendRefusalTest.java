// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.apache.camel.CamelContext;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.support.LifecycleStrategySupport;
import org.apache.camel.support.service.ServiceSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("camel-contract")
final class StoppedRouteSendRefusalTest {

    private final CamelContext context = new DefaultCamelContext();
    private final StoppedRouteSendRefusal refusal = new StoppedRouteSendRefusal();
    private final CompletableFuture<Exchange> sent = new CompletableFuture<>();

    @Test
    void itRefusesAtAnEndpointThatCamelHasAnnouncedButDoesNotListYet() throws Exception {
        context.disableJMX();
        context.addLifecycleStrategy(refusal);
        context.addLifecycleStrategy(new LifecycleStrategySupport() {
            @Override
            public void onEndpointAdd(Endpoint late) {
                refusal.refuseSendsDuring(
                        context,
                        () -> sent.complete(context.createProducerTemplate().send(late, exchange -> {})));
            }
        });
        context.addService(new ServiceSupport() {
            @Override
            protected void doStop() {
                context.getEndpoint("direct:late?timeout=1");
            }
        });
        context.start();

        context.stop();

        assertThat(sent).isCompleted();
        assertThat(sent.get().getException())
                .isInstanceOf(RejectedExecutionException.class)
                .hasMessageContaining("has already stopped the route");
    }
}
