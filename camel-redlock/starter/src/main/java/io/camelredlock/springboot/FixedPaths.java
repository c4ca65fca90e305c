// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.boot.actuate.endpoint.AbstractExposableEndpoint;
import org.springframework.boot.actuate.endpoint.InvocationContext;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.AbstractDiscoveredOperation;
import org.springframework.boot.actuate.endpoint.annotation.DiscoveredEndpoint;
import org.springframework.boot.actuate.endpoint.annotation.DiscoveredOperationMethod;
import org.springframework.boot.actuate.endpoint.annotation.EndpointDiscoverer;
import org.springframework.boot.actuate.endpoint.web.ExposableWebEndpoint;
import org.springframework.boot.actuate.endpoint.web.WebOperation;
import org.springframework.boot.actuate.endpoint.web.WebOperationRequestPredicate;
import org.springframework.boot.actuate.endpoint.web.WebServerNamespace;

/**
 * The actuator endpoint with a path of its own for each operation. Spring Boot lets a field or query replace the variable in
 * {@code /redlock/{operation}}, while rules of access see only the path. A fixed path has no variable to replace.
 *
 * <p>Each name gets both GET and POST, because Jersey would otherwise answer the wrong method with a bare 405. The variable path
 * stays, but only answers that the operation is unknown. It comes last, because the actuator's index links the last path of an id.
 */
final class FixedPaths extends AbstractExposableEndpoint<WebOperation>
        implements ExposableWebEndpoint, DiscoveredEndpoint<WebOperation> {

    private static final String SELECTOR = "operation";
    private static final String VARIABLE = "{" + SELECTOR + "}";

    private final ExposableWebEndpoint discovered;

    FixedPaths(ExposableWebEndpoint discovered) {
        super(
                discovered.getEndpointId(),
                discovered.getDefaultAccess(),
                discovered.getOperations().stream().flatMap(FixedPaths::perName).toList());
        this.discovered = discovered;
    }

    @Override
    public String getRootPath() {
        return discovered.getRootPath();
    }

    @Override
    public List<String> getAdditionalPaths(WebServerNamespace server) {
        return discovered.getAdditionalPaths(server);
    }

    @Override
    public boolean wasDiscoveredBy(Class<? extends EndpointDiscoverer<?, ?>> discoverer) {
        return ((DiscoveredEndpoint<?>) discovered).wasDiscoveredBy(discoverer);
    }

    @Override
    public Object getEndpointBean() {
        return ((DiscoveredEndpoint<?>) discovered).getEndpointBean();
    }

    private static Stream<WebOperation> perName(WebOperation target) {
        if (!target.getRequestPredicate().getPath().endsWith(VARIABLE)) {
            return Stream.of(target);
        }
        return Stream.concat(RedlockActuatorEndpoint.OPERATIONS.stream(), Stream.of(VARIABLE))
                .map(name -> new NamedOperation(target, name));
    }

    /** It has the superclass of Spring Boot's own operations, because tools such as springdoc cast to that. */
    private static final class NamedOperation extends AbstractDiscoveredOperation implements WebOperation {

        private final WebOperation target;
        private final String name;

        NamedOperation(WebOperation target, String name) {
            super(
                    (DiscoveredOperationMethod) ((AbstractDiscoveredOperation) target).getOperationMethod(),
                    target::invoke);
            this.target = target;
            this.name = name;
        }

        @Override
        public Object invoke(InvocationContext request) {
            Map<String, Object> arguments = new HashMap<>(request.getArguments());
            Object sent = arguments.put(SELECTOR, name);
            if (sent != null && !sent.equals(name) && !name.equals(VARIABLE)) {
                return RedlockActuatorEndpoint.replacedOperation();
            }
            return super.invoke(new InvocationContext(request.resolveArgument(SecurityContext.class), arguments));
        }

        @Override
        public WebOperationRequestPredicate getRequestPredicate() {
            WebOperationRequestPredicate variable = target.getRequestPredicate();
            return new WebOperationRequestPredicate(
                    variable.getPath().replace(VARIABLE, name),
                    variable.getHttpMethod(),
                    variable.getConsumes(),
                    variable.getProduces());
        }

        @Override
        public String getId() {
            return target.getId();
        }

        @Override
        public boolean isBlocking() {
            return target.isBlocking();
        }
    }
}
