// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.engine;

import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.support.PropertiesLoaderUtils;

/**
 * Logs an error if the starter and the component have different versions, before a bean can fail for that reason. The component
 * compares all our jars, but only since 0.8.0, and an older BOM puts an older component under this starter.
 */
final class StarterVersionCheck implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    private static final Logger LOG = LoggerFactory.getLogger(StarterVersionCheck.class);

    @Override
    public void initialize(ConfigurableApplicationContext spring) {
        Optional<String> starter = versionOf("camel-redlock-starter", spring);
        Optional<String> component = versionOf("camel-redlock", spring);
        if (starter.isPresent() && component.isPresent() && !starter.equals(component)) {
            LOG.error(
                    "The jars of camel-redlock have different versions: camel-redlock-starter is {}, but camel-redlock is {}."
                            + " Locks and the graceful stop may fail. Import io.camelredlock:camel-redlock-bom in the version that you"
                            + " want, and remove the version from every other dependency of that group.",
                    starter.get(),
                    component.get());
        }
    }

    /** Empty if the jar has lost Maven's file, as a shaded one may. */
    private static Optional<String> versionOf(String artifact, ConfigurableApplicationContext spring) {
        String file = "classpath:META-INF/maven/io.camelredlock/" + artifact + "/pom.properties";
        try {
            return Optional.ofNullable(PropertiesLoaderUtils.loadProperties(spring.getResource(file))
                    .getProperty("version"));
        } catch (IOException unknown) {
            return Optional.empty();
        }
    }
}
