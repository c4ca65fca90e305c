// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.camel.CamelContext;
import org.apache.camel.Endpoint;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.support.DefaultComponent;
import org.apache.camel.support.LifecycleStrategySupport;
import org.apache.camel.support.ProcessorEndpoint;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("camel-contract")
final class StoppedRouteSendRefusalTest {

    private final CamelContext context = new DefaultCamelContext();
    private final List<Endpoint> found = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEndpointWithoutUriIsFoundBeforeAndDuringTheStop(boolean uriIsNull) throws Exception {
        context.disableJMX();
        context.addLifecycleStrategy(new StoppedRouteSendRefusal());
        context.addComponent("bare", new DefaultComponent() {
            @Override
            protected Endpoint createEndpoint(String uri, String remaining, Map<String, Object> options) {
                return new ProcessorEndpoint() {
                    @Override
                    public @Nullable String getEndpointUri() {
                        return uriIsNull ? null : super.getEndpointUri();
                    }
                };
            }
        });
        context.addLifecycleStrategy(new LifecycleStrategySupport() {
            @Override
            public void onContextStopping(CamelContext stopping) {
                found.add(stopping.getEndpoint("bare:late"));
            }
        });
        context.start();

        found.add(context.getEndpoint("bare:early"));
        context.stop();

        assertThat(found.size()).as("the lookups that have succeeded").isEqualTo(2);
    }
}
