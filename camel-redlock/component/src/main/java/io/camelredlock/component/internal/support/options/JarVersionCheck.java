// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.options;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs an error if our jars have different versions. Such an application may start well, and fail only at its stop. The
 * check uses no class of the other jars, because they may be of any release.
 */
final class JarVersionCheck {

    private static final Logger LOG = LoggerFactory.getLogger(JarVersionCheck.class);
    private static final AtomicBoolean CHECKED = new AtomicBoolean();

    /** Each artifact with a class that all its releases have. */
    private static final Map<String, String> JARS = Map.of(
            "redlock-core", "io/camelredlock/core/Redlock.class",
            "redlock-jedis", "io/camelredlock/jedis/JedisRedlock.class",
            "camel-redlock", "io/camelredlock/component/RedlockComponent.class",
            "camel-redlock-starter", "io/camelredlock/springboot/RedlockClusterServiceAutoConfiguration.class");

    private JarVersionCheck() {}

    /** Checks once, however many engines the application has. */
    static void checkOnce() {
        ClassLoader loader = JarVersionCheck.class.getClassLoader();
        if (loader != null && CHECKED.compareAndSet(false, true)) {
            check(loader);
        }
    }

    static void check(ClassLoader loader) {
        Map<String, String> versions = new TreeMap<>();
        JARS.forEach((artifact, classFile) ->
                versionOf(artifact, classFile, loader).ifPresent(version -> versions.put(artifact, version)));
        if (Set.copyOf(versions.values()).size() > 1) {
            LOG.error(
                    "The jars of camel-redlock have different versions: {}. Locks and the graceful stop may fail."
                            + " Import io.camelredlock:camel-redlock-bom, and remove the version from every other dependency of that"
                            + " group. That includes redlock-testkit, which can bring its redlock-core into production.",
                    versions);
        }
    }

    /**
     * Empty if the jar is absent or has lost Maven's file. Only the file beside the class counts, because another jar
     * may have a copy.
     */
    private static Optional<String> versionOf(String artifact, String classFile, ClassLoader loader) {
        String file = "META-INF/maven/io.camelredlock/" + artifact + "/pom.properties";
        try {
            String besideClass = String.valueOf(loader.getResource(classFile)).replace(classFile, file);
            for (URL found : Collections.list(loader.getResources(file))) {
                if (found.toString().equals(besideClass)) {
                    return versionIn(found);
                }
            }
        } catch (IOException | RuntimeException unreadable) {
            LOG.debug("The version of {} cannot be read.", artifact, unreadable);
        }
        return Optional.empty();
    }

    private static Optional<String> versionIn(URL file) throws IOException {
        try (InputStream content = file.openStream()) {
            Properties properties = new Properties();
            properties.load(content);
            return Optional.ofNullable(properties.getProperty("version"));
        }
    }
}
