// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.testkit.RedisNodes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The starter is compiled with modules of Spring Boot that an application may lack. */
@Tag("slow")
@Tag("scenario")
final class OptionalModulesIT {

    @AutoClose
    private final RedisNodes redis = RedisNodes.start(1);

    @ParameterizedTest
    @ValueSource(strings = {"boot-actuator", "boot-health", "boot-actuator|boot-health"})
    void anApplicationFollowsSpringDatasPropertiesWithout(String modules) {
        String classPath = WebMember.classPathWithout("security|webflux|jersey|springdoc|data-redis|" + modules);

        try (WebMember member = new WebMember(
                redis,
                classPath,
                false,
                "camel.cluster.redlock.nodes=",
                "camel.cluster.redlock.enabled=true",
                "spring.data.redis.url=redis://" + redis.addresses())) {
            assertThat(member.serverPort()).containsOnlyDigits();
        }
    }
}
