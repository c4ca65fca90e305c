// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.Answer;
import io.camelredlock.core.Call;
import io.camelredlock.core.Command;
import io.camelredlock.core.Evidence;
import io.camelredlock.core.Outcome;
import java.util.List;

/** Runs a call on a {@link ModelServer}. A renewal skips all that {@link Call#isRenewal} lets a node skip. */
final class ModelCall {

    private ModelCall() {}

    static Answer execute(Call call, long padMillis, ModelServer server, boolean isEarlierRelease) {
        Command asked = call.command();
        boolean skips = call.isRenewal()
                && asked.resources().stream()
                        .noneMatch(resource -> server.lastHolder(resource).isEmpty());
        Answer answer = server.execute(
                new Command(
                        asked.verb(),
                        asked.resources(),
                        asked.tokens(),
                        asked.ttlMillis() + padMillis,
                        skips ? List.of() : asked.fences(),
                        asked.member()),
                isEarlierRelease);
        if (call.endsTerm() && answer.outcome() == Outcome.OK) {
            asked.resources().forEach(server::forgetUnreleased);
        }
        Evidence shown = answer.evidence();
        return skips && answer.outcome() == Outcome.OK
                ? Answer.ok(asked.fences())
                        .withEvidence(new Evidence(shown.incarnation(), shown.clock(), false, shown.neverClean()))
                : answer;
    }
}
