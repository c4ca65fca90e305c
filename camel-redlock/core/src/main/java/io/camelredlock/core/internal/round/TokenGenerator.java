// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.round;

import io.camelredlock.core.spi.Token;
import java.util.HexFormat;
import java.util.random.RandomGenerator;

/** Makes the random tokens that a lock's keys hold, and by which the nodes recognize the owner (S-A1). Stateless. */
public final class TokenGenerator {

    private static final HexFormat HEX = HexFormat.of();
    private static final int SHARED_DIGITS = 16;

    private TokenGenerator() {}

    /** A token that nobody had before. */
    public static Token next(RandomGenerator random) {
        byte[] bits = new byte[16];
        random.nextBytes(bits);
        return new Token(HEX.formatHex(bits));
    }

    /**
     * Makes the token of a claim: the second half of its lease's, which is random for an heir too, and a sign by which
     * the nodes know it (S-X2).
     */
    public static Token ofClaim(Token lost) {
        return new Token(lost.value().substring(SHARED_DIGITS) + "!");
    }

    public static boolean isOfHeir(Token claim, Token token) {
        return token.value().regionMatches(0, claim.value(), 0, SHARED_DIGITS);
    }

    /** Makes a token that passes the claim. It has the usual form, because a hand-over string takes no other. */
    public static Token ofHeir(Token claim, Token random) {
        return new Token(
                claim.value().substring(0, SHARED_DIGITS) + random.value().substring(SHARED_DIGITS));
    }
}
