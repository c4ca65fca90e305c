// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.spi.Evidence;

/** Completes the evidence of a reply from what the server shows right after the command. */
public interface Inspection {

    Inspection NONE = (shown, server, isCheck) -> shown;

    /** {@code isCheck}: whether the command was a periodic check, and no call of the engine. */
    Evidence complete(Evidence shown, ModelServer server, boolean isCheck);
}
