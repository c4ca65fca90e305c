// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.released;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/**
 * The API of the starter, apart from its annotation: its properties, and the auto-configurations that applications name
 * in {@code spring.autoconfigure.exclude}.
 */
final class StarterNames {

    private static final Pattern PROPERTY =
            Pattern.compile("\"((?:camel\\.(?:cluster|component)|management\\.endpoint)\\.redlock\\.[a-z-]+)\"");

    private StarterNames() {}

    /** Prints the list for the starter on the class path. */
    public static void main(String[] arguments) throws IOException {
        onClassPath().forEach(System.out::println);
    }

    static Set<String> onClassPath() throws IOException {
        Set<String> names = new TreeSet<>(
                ImportCandidates.load(AutoConfiguration.class, null).getCandidates());
        names.removeIf(name -> !name.startsWith("io.camelredlock."));
        for (Resource metadata : new PathMatchingResourcePatternResolver()
                .getResources("classpath*:META-INF/spring-configuration-metadata.json")) {
            PROPERTY.matcher(metadata.getContentAsString(UTF_8)).results().forEach(key -> names.add(key.group(1)));
        }
        return names;
    }
}
