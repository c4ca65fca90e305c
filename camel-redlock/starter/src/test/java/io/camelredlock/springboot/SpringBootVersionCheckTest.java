// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.core.io.DefaultResourceLoader;

final class SpringBootVersionCheckTest {

    @ParameterizedTest
    @CsvSource({"3.5.16, 4.18.0", "3.5.16, 4.22.3", "3.5.16, ''", "4.2.1, 4.18.0"})
    void namesTheOldVersionsAndThoseToUse(String boot, String camel) {
        assertThatIllegalStateException()
                .isThrownBy(() -> SpringBootVersionCheck.refuseOld(boot, camel))
                .withMessageContainingAll("Spring Boot " + boot, camel, "Spring Boot 4.1", "4.22 or later");
    }

    @ParameterizedTest
    @CsvSource({"4.1.3, 4.22.0", "4.2.1, 4.24.0-SNAPSHOT", "5.0.0-M1, 5.0.0", "4.2.1, ''"})
    void acceptsNewerAndUnknownVersions(String boot, String camel) {
        assertThatNoException().isThrownBy(() -> SpringBootVersionCheck.refuseOld(boot, camel));
    }

    static class NeedsNewCamel {
        NeedsNewCamel() {
            throw new NoClassDefFoundError("a class of a later release");
        }
    }

    @Test
    void theStartFailsBeforeAnyBean(@TempDir Path folder) throws IOException {
        URL old = Files.writeString(folder.resolve("pom.properties"), "version=4.18.0")
                .toUri()
                .toURL();
        ClassLoader withOldCamel = new ClassLoader(getClass().getClassLoader()) {
            @Override
            public Enumeration<URL> getResources(String name) throws IOException {
                Enumeration<URL> found = super.getResources(name);
                return name.endsWith("camel-spring-boot/pom.properties") && found.hasMoreElements()
                        ? Collections.enumeration(List.of(old))
                        : found;
            }
        };
        SpringApplication application = new SpringApplication(NeedsNewCamel.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        application.setResourceLoader(new DefaultResourceLoader(withOldCamel));

        assertThatIllegalStateException().isThrownBy(application::run).withMessageContaining("with Camel 4.18.0");
    }
}
