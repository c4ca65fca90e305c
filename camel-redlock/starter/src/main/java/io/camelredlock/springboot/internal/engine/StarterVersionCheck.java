// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.engine;

import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.UrlResource;
import org.springframework.core.io.support.PropertiesLoaderUtils;

/**
 * Logs an error if the starter and the component have different versions, before a bean can fail for that reason. The
 * component compares all our jars, but only since 0.8.0, and an older BOM puts an older component under this starter.
 */
public final class StarterVersionCheck implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    private static final Logger LOG = LoggerFactory.getLogger(StarterVersionCheck.class);

    @Override
    public void initialize(ConfigurableApplicationContext spring) {
        compareWith("camel-redlock", "io/camelredlock/component/RedlockComponent.class");
    }

    /**
     * Checks the core for an engine that the application has created, because the component checks only when it opens
     * one.
     */
    public static void compareWithCore() {
        compareWith("redlock-core", "io/camelredlock/core/Redlock.class");
    }

    private static void compareWith(String artifact, String classFile) {
        Optional<String> starter = versionOf(
                "camel-redlock-starter", "io/camelredlock/springboot/RedlockClusterServiceAutoConfiguration.class");
        Optional<String> other = versionOf(artifact, classFile);
        if (starter.isPresent() && other.isPresent() && !starter.equals(other)) {
            LOG.error(
                    "The jars of camel-redlock have different versions: camel-redlock-starter is {}, but {} is {}."
                            + " Locks and the graceful stop may fail. Import io.camelredlock:camel-redlock-bom in the version that you"
                            + " want, and remove the version from every other dependency of that group.",
                    starter.get(),
                    artifact,
                    other.get());
        }
    }

    /**
     * Empty if the jar has lost Maven's file, as a shaded one may. Only the file beside the class counts, because
     * another jar may have a copy.
     */
    private static Optional<String> versionOf(String artifact, String classFile) {
        String file = "META-INF/maven/io.camelredlock/" + artifact + "/pom.properties";
        try {
            ClassLoader loader = StarterVersionCheck.class.getClassLoader();
            String besideClass = String.valueOf(loader.getResource(classFile)).replace(classFile, file);
            for (URL found : Collections.list(loader.getResources(file))) {
                if (found.toString().equals(besideClass)) {
                    return Optional.ofNullable(PropertiesLoaderUtils.loadProperties(new UrlResource(found))
                            .getProperty("version"));
                }
            }
        } catch (IOException | RuntimeException unreadable) {
            LOG.debug("The version of {} cannot be read.", artifact, unreadable);
        }
        return Optional.empty();
    }
}
