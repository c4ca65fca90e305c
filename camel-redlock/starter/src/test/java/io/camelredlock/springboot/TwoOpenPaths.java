// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.springframework.security.config.Customizer.withDefaults;

import org.springframework.boot.SpringBootVersion;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.web.server.SecurityWebFilterChain;
import org.springframework.security.web.server.util.matcher.ServerWebExchangeMatcher;

/** Rules for WebFlux. Only {@code EndpointRequest} closes the endpoint, so a path that it misses is open to all. */
final class TwoOpenPaths {

    @Bean
    SecurityWebFilterChain rules(ServerHttpSecurity http) throws ReflectiveOperationException {
        ServerWebExchangeMatcher endpoint = endpointRequestTo("redlock");
        return http.authorizeExchange(requests -> {
                    requests.pathMatchers("/actuator/redlock/pauseStatus", "/actuator/redlock/enable")
                            .permitAll();
                    requests.matchers(endpoint).hasRole("OPERATOR");
                    requests.anyExchange().permitAll();
                })
                .httpBasic(withDefaults())
                .csrf(csrf -> csrf.disable())
                .build();
    }

    /** Spring Boot 4 has moved the class. */
    private static ServerWebExchangeMatcher endpointRequestTo(String... ids) throws ReflectiveOperationException {
        String folder = SpringBootVersion.getVersion().startsWith("3.")
                ? "actuate.autoconfigure.security.reactive"
                : "security.autoconfigure.actuate.web.reactive";
        return (ServerWebExchangeMatcher) Class.forName("org.springframework.boot." + folder + ".EndpointRequest")
                .getMethod("to", String[].class)
                .invoke(null, (Object) ids);
    }
}
