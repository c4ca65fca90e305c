// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.spi;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * Computes the hashes that stand in for a text, such as a key of work that does not fit into a name on Redis, a
 * secret token in what operators see, or a script. Stateless.
 */
public final class Digests {

    private Digests() {}

    public static String hex(String algorithm, byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance(algorithm).digest(bytes));
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("this Java platform lacks " + algorithm, missing);
        }
    }
}
