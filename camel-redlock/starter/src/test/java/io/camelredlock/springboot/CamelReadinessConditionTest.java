// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

final class CamelReadinessConditionTest {

    /** YAML gives this property if the key's children are commented out. Without the actuator nothing else reads it. */
    @Test
    void anEmptyKeyForHealthGroupsDoesNotFailTheStart() {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(CamelReadinessAutoConfiguration.class))
                .withPropertyValues("management.endpoint.health.group=")
                .run(context -> assertThat(context).hasNotFailed());
    }
}
