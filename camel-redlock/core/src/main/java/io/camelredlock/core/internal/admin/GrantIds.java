// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.admin;

import io.camelredlock.core.spi.Digests;
import io.camelredlock.core.spi.LogEscaping;
import io.camelredlock.core.spi.Token;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names a grant for operators by the first digits of the SHA-1 of its token. An operator passes that name to a forced
 * release, so that it cannot hit a later holder. The token itself stays secret. A node on which lost keys were restored
 * has a token of its own (S-H), so a name may have several such parts. Stateless.
 */
public final class GrantIds {

    private static final int DIGITS = 12;
    private static final Pattern PART = Pattern.compile("[0-9a-f]{" + DIGITS + "}");

    private GrantIds() {}

    public static String ofTokens(List<Token> tokens) {
        return ofHashes(tokens.stream()
                .map(token -> Digests.hex("SHA-1", token.value().getBytes(StandardCharsets.UTF_8))));
    }

    static String ofHashes(Stream<String> hashes) {
        return hashes.map(GrantIds::part).distinct().sorted().collect(Collectors.joining("-"));
    }

    /** Accepts the hashes that the name stands for. */
    public static Predicate<String> matcher(String id) {
        List<String> parts = List.of(id.split("-", -1));
        if (!parts.stream().allMatch(PART.asMatchPredicate())) {
            throw new IllegalArgumentException("grant must be the text that a look-up of the holder shows, such as"
                    + " 3f9a01c2b7de, but is '" + LogEscaping.of(id) + "'");
        }
        return hash -> parts.contains(part(hash));
    }

    private static String part(String hash) {
        return hash.substring(0, Math.min(DIGITS, hash.length()));
    }
}
