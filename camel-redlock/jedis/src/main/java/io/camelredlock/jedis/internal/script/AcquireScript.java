// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import io.camelredlock.core.Answer;
import java.util.List;

/** Takes free resources. */
final class AcquireScript extends GrantingScript {

    AcquireScript() {
        super("acquire");
    }

    @Override
    Answer answer(List<Long> counters) {
        return Answer.granted(counters);
    }
}
