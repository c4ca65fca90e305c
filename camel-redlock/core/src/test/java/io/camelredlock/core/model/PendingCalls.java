// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Outcome;
import io.camelredlock.core.spi.Verb;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The calls of one connection that have no answer yet, and the releases that its server may have missed (S-C3). */
final class PendingCalls {

    private final ClientClock client;
    private final List<Call> calls = new ArrayList<>();
    private final Map<Call, Runnable> whenGranted = new HashMap<>();
    private final List<Command> releases = new ArrayList<>();

    PendingCalls(ClientClock client) {
        this.client = client;
    }

    void add(Call call) {
        call.begin();
        calls.add(call);
    }

    /** Removes a call whose answer has arrived, and returns whether it was pending. */
    boolean remove(Call call, Answer answer) {
        Runnable action = whenGranted.isEmpty() ? null : whenGranted.remove(call);
        if (action != null && answer.outcome() == Outcome.GRANTED) {
            action.run();
        }
        return calls.remove(call);
    }

    void whenGranted(Runnable action) {
        for (Call call : calls) {
            if (call.command().verb() == Verb.ACQUIRE) {
                whenGranted.put(call, action);
            }
        }
    }

    void failAll() {
        List<Call> lost = List.copyOf(calls);
        calls.clear();
        whenGranted.clear();
        lost.forEach(call -> client.receive(() -> {
            missed(call.command());
            call.answer(Answer.failed("connection lost: down"));
        }));
    }

    void missed(Command command) {
        if (command.verb().isRelease()) {
            releases.add(command);
        }
    }

    /** A new connection sends the missed releases first, however old they are. */
    void repeatReleases(ModelServer server) {
        if (!server.isReplica()) {
            releases.forEach(server::execute);
        }
        releases.clear();
    }
}
