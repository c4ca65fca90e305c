// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import java.util.List;
import org.springframework.boot.actuate.endpoint.EndpointFilter;
import org.springframework.boot.actuate.endpoint.invoke.ParameterValueMapper;
import org.springframework.boot.actuate.endpoint.web.EndpointMediaTypes;
import org.springframework.boot.actuate.endpoint.web.ExposableWebEndpoint;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpointDiscoverer;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

/** An application's own supplier of endpoints. It has the name and the type of Spring Boot's. */
final class OwnSupplier {

    @Bean
    @Primary
    WebEndpointDiscoverer webEndpointDiscoverer(
            ApplicationContext spring,
            ParameterValueMapper values,
            List<EndpointFilter<ExposableWebEndpoint>> filters) {
        return new WebEndpointDiscoverer(
                spring, values, EndpointMediaTypes.DEFAULT, List.of(), List.of(), List.of(), filters, List.of());
    }
}
