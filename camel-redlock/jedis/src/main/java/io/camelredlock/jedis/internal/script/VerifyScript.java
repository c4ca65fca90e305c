// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

/** Checks that a token owns its resources. */
final class VerifyScript extends VerbScript {

    VerifyScript() {
        super(Reads.MARKER, "verify");
    }
}
