// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.config;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes the hashes that name keys and grants. Stateless. */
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
