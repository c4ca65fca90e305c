// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.support.PropertiesLoaderUtils;

/**
 * Fails the start on Spring Boot 3, or with a Camel that is too old for Spring Boot 4. Spring Boot runs it before it
 * reads any configuration class, which could otherwise fail with a {@link LinkageError} that names no version. So it
 * may use only what those releases have too.
 */
final class SpringBootVersionCheck implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    private static final String CAMEL = "META-INF/maven/org.apache.camel.springboot/camel-spring-boot/pom.properties";
    private static final Pattern MINOR = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})");

    @Override
    public void initialize(ConfigurableApplicationContext spring) {
        refuseOld(SpringBootVersion.getVersion(), camelVersion(spring.getClassLoader()));
    }

    /** An unknown version passes. {@link MissingCamelAutoConfiguration} reports a missing Camel. */
    static void refuseOld(String boot, String camel) {
        if (isBefore(boot, 4, 0) || isBefore(camel, 4, 22)) {
            throw new IllegalStateException("camel-redlock-starter cannot run on Spring Boot " + boot
                    + (camel.isEmpty() ? "" : " with Camel " + camel)
                    + ". Use Spring Boot 4.1 or 4.2, with org.apache.camel.springboot:camel-spring-boot 4.22 or later");
        }
    }

    private static boolean isBefore(String version, int major, int minor) {
        Matcher parts = MINOR.matcher(version);
        if (!parts.lookingAt()) {
            return false;
        }
        int found = Integer.parseInt(parts.group(1));
        return found < major || (found == major && Integer.parseInt(parts.group(2)) < minor);
    }

    private static String camelVersion(@Nullable ClassLoader loader) {
        try {
            return PropertiesLoaderUtils.loadAllProperties(CAMEL, loader).getProperty("version", "");
        } catch (IOException unreadable) {
            throw new UncheckedIOException(
                    "camel-redlock-starter cannot read Camel's version from " + CAMEL, unreadable);
        }
    }
}
