// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The samples in the Javadoc come from code that the build runs, as those of the manual do. */
final class JavadocSamplesTest {

    /** The groups are the line above the block, and its code. */
    private static final Pattern BLOCK = Pattern.compile("(?m)^(.*)\\n<pre>(?:\\{@code)?\\n((?s:.*?))^}?</pre>$");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Redlock",
                "Lease",
                "LeaderElection",
                "RedlockClusterService",
                "RedlockPolicy",
                "RedlockLeadershipPolicy",
                "RedlockIdempotentRepository",
                "WithLock",
                "OncePerTick"
            })
    void theMainTypesHaveATestedSample(String type) {
        assertThat(samplesIn(sourceOf(type)))
                .isNotEmpty()
                .allMatch(Snippet::isInItsSource, "is in its source")
                .anyMatch(sample -> sample.code().contains(type), "uses " + type);
    }

    @Test
    void aSampleThatDiffersFromItsSourceIsFound() {
        String outdated = sourceOf("Redlock").replace("JedisRedlock.connect(", "JedisRedlock.open(");

        assertThat(samplesIn(outdated)).isNotEmpty().noneMatch(Snippet::isInItsSource);
    }

    private static String sourceOf(String type) {
        return Repository.read(Repository.files("camel-redlock/*/src/main/**/" + type + ".java")
                .findFirst()
                .orElseThrow());
    }

    private static Stream<Snippet> samplesIn(String source) {
        return BLOCK.matcher(source.replaceAll("(?m)^ +\\* ?", ""))
                .results()
                .map(block -> new Snippet(block.group(1), "java", block.group(2).replace("&#64;", "@")));
    }
}
