// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

final class MissingCamelAutoConfigurationTest {

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    MissingCamelAutoConfiguration.class,
                    RedlockClusterServiceAutoConfiguration.class,
                    RedlockComponentAutoConfiguration.class))
            .withPropertyValues("camel.cluster.redlock.nodes=r1:6379");

    /** Its creation fails, as that of a job does whose annotation needs Camel's classes. */
    static class NeedsCamel {
        NeedsCamel() {
            throw new NoClassDefFoundError("org/apache/camel/CamelContext");
        }
    }

    @Test
    void namesTheMissingDependencyBeforeABeanOfTheApplicationFails() {
        application
                .withClassLoader(new FilteredClassLoader("org.apache.camel"))
                .withBean(NeedsCamel.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContainingAll(
                                "found no Apache Camel", "org.apache.camel.springboot:camel-spring-boot"));
    }

    @Test
    void anApplicationWithCamelStarts() {
        application.run(context -> assertThat(context).hasNotFailed());
    }
}
