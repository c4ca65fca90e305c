// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.hold;

import io.camelredlock.core.Resource;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Node;
import io.camelredlock.core.spi.NodeListener;
import io.camelredlock.core.spi.Verb;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Answers at once, so that a thread of its own can lock in virtual time. */
final class PromptNode implements Node {
    /** Another member holds this lock. The node grants all others. */
    static final String TAKEN = "taken";

    final List<Verb> executed = new ArrayList<>();

    @Override
    public String name() {
        return "node";
    }

    @Override
    public void start(NodeListener listener) {}

    @Override
    public Optional<Answer> submit(Call call) {
        executed.add(call.command().verb());
        call.begin();
        boolean isTaken =
                call.command().resources().stream().map(Resource::name).anyMatch(TAKEN::equals);
        call.answer(isTaken ? Answer.held(new Answer.Present("other", 1_000)) : Answer.granted(List.of(1L)));
        return Optional.empty();
    }

    @Override
    public void watch(Resource resource) {}

    @Override
    public void unwatch(Resource resource) {}

    @Override
    public String condition() {
        return "ok";
    }

    @Override
    public void close() {}
}
