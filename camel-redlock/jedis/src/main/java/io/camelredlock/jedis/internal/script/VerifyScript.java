// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

/** The call of {@code verify.lua}, by which a holder checks that a node still has its keys, without extending them. */
final class VerifyScript extends VerbScript {

    VerifyScript() {
        super(Reads.MARKER, "verify");
    }
}
