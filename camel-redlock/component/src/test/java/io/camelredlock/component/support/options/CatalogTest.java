// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.support.options;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockComponent;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Properties;
import org.junit.jupiter.api.Test;

/** Follows the files through which editors and Camel's catalog find the component in its jar. */
final class CatalogTest {

    private static final String SERVICES = "META-INF/services/org/apache/camel/";

    @Test
    void theJarListsTheComponentAndHasItsSchema() throws IOException {
        URL classes =
                RedlockComponent.class.getProtectionDomain().getCodeSource().getLocation();
        try (URLClassLoader jar = new URLClassLoader(new URL[] {classes}, null)) {
            Properties list = load(jar, SERVICES + "component.properties");
            assertThat(list).containsEntry("components", "redlock").containsEntry("artifactId", "camel-redlock");

            String type = load(jar, SERVICES + "component/redlock").getProperty("class");
            String folder = type.substring(0, type.lastIndexOf('.')).replace('.', '/');
            assertThat(jar.getResource("META-INF/" + folder + "/redlock.json")).isNotNull();
        }
    }

    private static Properties load(ClassLoader jar, String name) throws IOException {
        try (InputStream file = jar.getResourceAsStream(name)) {
            assertThat(file).as(name).isNotNull();
            Properties properties = new Properties();
            properties.load(file);
            return properties;
        }
    }
}
