// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import java.util.regex.Pattern;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;

/**
 * Spring Boot would start Artemis in every test, and set up Spring Security, WebFlux, Jersey and springdoc. A list in
 * the properties would miss the tests that bring their own settings.
 */
final class UnaskedAutoConfigurations implements AutoConfigurationImportFilter, EnvironmentAware {

    /** A JVM with this system property gets all web libraries on its class path. */
    static final String WITH_WEB_LIBRARIES = "test.webLibraries";

    private static final Pattern WEB_LIBRARY = Pattern.compile(
            "org\\.springframework\\.boot.*\\.(security|jersey|webflux|reactive|reactor|codec|jackson2|validation)\\..*");

    private boolean wantsSpringdoc;

    @Override
    public void setEnvironment(Environment environment) {
        wantsSpringdoc = environment.containsProperty("springdoc.show-actuator");
    }

    @Override
    public boolean[] match(String[] classes, AutoConfigurationMetadata metadata) {
        boolean[] isKept = new boolean[classes.length];
        for (int i = 0; i < classes.length; i++) {
            String name = String.valueOf(classes[i]);
            isKept[i] = !name.endsWith(".ArtemisAutoConfiguration")
                    && (wantsSpringdoc || !name.startsWith("org.springdoc."))
                    && (Boolean.getBoolean(WITH_WEB_LIBRARIES)
                            || !WEB_LIBRARY.matcher(name).matches());
        }
        return isKept;
    }
}
