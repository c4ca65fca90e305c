// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.released;

import static io.camelredlock.released.ApiSignatures.ABSTRACT;
import static io.camelredlock.released.ApiSignatures.INDENT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.springboot.OncePerTick;
import io.camelredlock.springboot.WithLock;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.ClassPathResource;

/**
 * Programs written against any release still compile and link. {@link ApiSignatures}, {@link StarterNames} and
 * {@link ReleasedOptions} printed the lists from the newest release's jars; never edit them. An older release
 * keeps only the lines that the newest one's lists lack, such as a method that is inherited now.
 * The test is in this module because only its class path has all five jars.
 */
@Tag("after-camel-4.14") // two released classes implement an interface that Camel 4.14 lacks
final class ReleasedApiTest {

    private static final String NEWEST = "0.13.0/";

    @ParameterizedTest
    @ValueSource(
            strings = {
                NEWEST + "redlock-core",
                NEWEST + "redlock-jedis",
                NEWEST + "redlock-testkit",
                NEWEST + "camel-redlock",
                NEWEST + "starter-types"
            })
    void keepsEveryReleasedMember(String jar) throws IOException {
        assertThat(breaks(released(jar))).isEmpty();
    }

    @Test
    void keepsTheStartersPropertiesAndAutoConfigurations() throws IOException {
        assertThat(StarterNames.onClassPath())
                .containsAll(released(NEWEST + "camel-redlock-starter").lines().toList());
    }

    @Test
    void keepsEveryOptionWithItsDefault() throws Exception {
        assertThat(released(NEWEST + "options").lines().filter(not(ReleasedOptions.onClassPath()::contains)))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(classes = {OncePerTick.class, WithLock.class})
    void eachNewElementOfAnAnnotationHasADefault(Class<?> annotation) throws IOException {
        assertThat(released(NEWEST + "options"))
                .contains(Stream.of(annotation.getDeclaredMethods())
                        .filter(element -> element.getDefaultValue() == null)
                        .map(element -> "@" + annotation.getSimpleName() + " " + element.getName() + " ")
                        .toList());
    }

    @Test
    void reportsEachKindOfBreak() throws IOException {
        String other =
                released(NEWEST + "redlock-core").replace("abstract public void abandon()", "public void forsake()")
                        + "io.camelredlock.core.Gone\n";

        assertThat(breaks(other))
                .contains(
                        Lease.class.getName() + " lost: public void forsake()",
                        Lease.class.getName() + " needs a default for: abstract public void abandon()",
                        "io.camelredlock.core.Gone is gone");
    }

    private static String released(String jar) throws IOException {
        return new ClassPathResource(jar + ".txt", ReleasedApiTest.class).getContentAsString(UTF_8);
    }

    private static List<String> breaks(String list) {
        return Stream.of(list.split("\n(?!" + INDENT + ")"))
                .map(block -> block.lines().map(String::strip).toList())
                .flatMap(lines -> breaks(lines.get(0), lines.subList(1, lines.size())))
                .toList();
    }

    /**
     * Such an interface may move. The list also has the methods that the type inherits from it, and those must stay.
     */
    private static boolean namesInternalInterface(String line) {
        return line.startsWith("is a internal.") && !line.endsWith(".OptionConfigurer");
    }

    private static Stream<String> breaks(String type, List<String> released) {
        ApiSignatures api;
        try {
            api = ApiSignatures.of(type);
        } catch (ClassNotFoundException gone) {
            return Stream.of(type + " is gone");
        }
        List<String> today = api.lines(supertype -> true);
        Stream<String> lost = released.stream()
                .filter(not(ReleasedApiTest::namesInternalInterface))
                .filter(line -> !today.contains(line) && !today.contains(line.replace(ABSTRACT, "")))
                .map(line -> type + " lost: " + line);
        Stream<String> demanded = api.lines(ApiSignatures::isOurs).stream()
                .filter(line ->
                        released.contains("extensible") && line.startsWith(ABSTRACT) && !released.contains(line))
                .map(line -> type + " needs a default for: " + line);
        return Stream.concat(lost, demanded);
    }
}
