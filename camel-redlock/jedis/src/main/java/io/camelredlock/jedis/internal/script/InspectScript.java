// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import io.camelredlock.core.Answer;

/** Reads the holder of a resource. */
final class InspectScript extends VerbScript {

    InspectScript() {
        super(Reads.MARKER, "inspect");
    }

    @Override
    Answer.Present holder(String details) {
        int blank = details.indexOf(' ');
        Answer.Present present = super.holder(details.substring(blank + 1));
        return new Answer.Present(present.holder(), present.remainingMillis(), details.substring(0, blank));
    }
}
