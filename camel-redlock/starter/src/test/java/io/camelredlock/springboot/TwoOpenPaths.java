// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.springframework.security.config.Customizer.withDefaults;

import org.springframework.boot.security.autoconfigure.actuate.web.reactive.EndpointRequest;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.web.server.SecurityWebFilterChain;

/** Rules for WebFlux. Only {@code EndpointRequest} closes the endpoint, so a path that it misses is open to all. */
final class TwoOpenPaths {

    @Bean
    SecurityWebFilterChain rules(ServerHttpSecurity http) {
        return http.authorizeExchange(requests -> {
                    requests.pathMatchers("/actuator/redlock/pauseStatus", "/actuator/redlock/enable")
                            .permitAll();
                    requests.matchers(EndpointRequest.to("redlock")).hasRole("OPERATOR");
                    requests.anyExchange().permitAll();
                })
                .httpBasic(withDefaults())
                .csrf(csrf -> csrf.disable())
                .build();
    }
}
