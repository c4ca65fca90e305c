// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.master;

import io.camelredlock.component.internal.support.camel.Contexts;
import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.routes.FeatureMarkers;
import org.apache.camel.Consumer;
import org.apache.camel.Endpoint;
import org.apache.camel.Processor;
import org.apache.camel.cluster.CamelClusterService;
import org.apache.camel.component.master.MasterEndpoint;
import org.apache.camel.spi.EndpointStrategy;

/**
 * Takes the place of each {@code master:} endpoint of our cluster service, so that its routes get a {@link
 * LeaderConsumer}. The application keeps its component with all options, and the routes of other services stay as they
 * are.
 */
public final class LeaderEndpoint extends MasterEndpoint implements FeatureMarkers.Led {

    private final Endpoint source;

    private LeaderEndpoint(MasterEndpoint plain) {
        super(
                plain.getEndpointUri(),
                plain.getComponent(),
                plain.getComponent().getService(),
                plain.getNamespace(),
                sourceUriOf(plain));
        source = plain.getEndpoint();
        setBridgeErrorHandler(plain.isBridgeErrorHandler());
        setExceptionHandler(plain.getExceptionHandler());
        setExchangePattern(plain.getExchangePattern());
    }

    private static String sourceUriOf(MasterEndpoint plain) {
        return plain.getEndpointUri().split(":", 3)[2];
    }

    /** Call this before the routes are created, and only if the application has camel-master. */
    public static void useFor(CamelClusterService service) {
        Contexts.of(service).getCamelContextExtension().registerEndpointCallback(new Replacement(service));
    }

    @Override
    public Endpoint getEndpoint() {
        return source;
    }

    @Override
    public Consumer createConsumer(Processor steps) throws Exception {
        LeaderConsumer consumer = new LeaderConsumer(this, steps);
        configureConsumer(consumer);
        return consumer;
    }

    /**
     * It drops the wrapper of an interceptor, which has nothing to do because nobody can send to {@code master:}. It
     * leaves a subclass alone, whose own code would be lost; the view then refuses that endpoint's consumer.
     */
    private record Replacement(CamelClusterService service) implements EndpointStrategy {

        @Override
        public Endpoint registerEndpoint(String uri, Endpoint endpoint) {
            return EndpointInspector.withoutInterceptors(endpoint) instanceof MasterEndpoint plain
                            && plain.getClass() == MasterEndpoint.class
                            && service.equals(plain.getComponent().getService())
                    ? new LeaderEndpoint(plain)
                    : endpoint;
        }
    }
}
