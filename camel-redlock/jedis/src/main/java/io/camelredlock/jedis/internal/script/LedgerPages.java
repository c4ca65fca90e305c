// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Gives each lock its place in the ledger, the node's compact record of fencing counters and unreleased grants (S-G1).
 * All members must compute the same, so this function can never change. The member computes it, because a digest in Lua
 * would cost Redis as much as a command.
 */
final class LedgerPages {

    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;
    private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;

    private LedgerPages() {}

    /**
     * Returns the key's place as hexadecimal digits: three for its <i>page</i>, which is a field of the ledger, and 13
     * that stand for the key there. Keys with equal digits may wait for each other.
     */
    static String digits(String key) {
        long hash = FNV_OFFSET;
        for (byte next : key.getBytes(StandardCharsets.UTF_8)) {
            hash = (hash ^ (next & 0xff)) * FNV_PRIME;
        }
        // Mix the hash once more. The last byte hardly moves the first digits of FNV-1a, and numbered names differ only
        // there.
        return HexFormat.of().toHexDigits(hash * GOLDEN_RATIO);
    }
}
