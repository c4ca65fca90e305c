// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.round;

import io.camelredlock.core.Token;
import java.util.HexFormat;
import java.util.random.RandomGenerator;

/** Makes the random tokens that a lock's keys hold, and by which the nodes recognize the owner (S-A1). Stateless. */
public final class TokenGenerator {

    private static final HexFormat HEX = HexFormat.of();

    private TokenGenerator() {}

    /** A token that nobody had before. */
    public static Token next(RandomGenerator random) {
        byte[] bits = new byte[16];
        random.nextBytes(bits);
        return new Token(HEX.formatHex(bits));
    }
}
