// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual.security;

import org.springframework.context.annotation.Bean;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The application around the sample: a path of its own, an operator and a customer. */
@RestController
class Shop {

    @RequestMapping("/basket")
    String basket() {
        return "empty";
    }

    @Bean
    UserDetailsService users() {
        return new InMemoryUserDetailsManager(
                User.withUsername("ann")
                        .password("{noop}secret")
                        .roles("OPERATOR")
                        .build(),
                User.withUsername("bob")
                        .password("{noop}secret")
                        .roles("CUSTOMER")
                        .build());
    }
}
