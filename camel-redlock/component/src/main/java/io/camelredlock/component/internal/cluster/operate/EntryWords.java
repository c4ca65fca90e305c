// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.operate;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the words of a {@link PauseReceipt}, or of a message of the {@link ActionRelay}, as one entry of a group on
 * Redis, and reads them back. They are percent-encoded, so a name may have any characters, even the space that
 * separates the words.
 */
final class EntryWords {

    private EntryWords() {}

    static String join(Stream<String> words) {
        return words.map(word -> URLEncoder.encode(word, StandardCharsets.UTF_8))
                .collect(Collectors.joining(" "));
    }

    /** Returns no words for a text that is not percent-encoded. */
    static List<String> split(String entry) {
        try {
            return Stream.of(entry.split(" ", -1))
                    .map(word -> URLDecoder.decode(word, StandardCharsets.UTF_8))
                    .toList();
        } catch (IllegalArgumentException foreign) {
            return List.of();
        }
    }
}
