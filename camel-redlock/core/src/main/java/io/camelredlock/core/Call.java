// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * A command on its way to a node, with the recipient of the answer. The engine can withdraw it until the node starts
 * to write it; no release has to follow then. Thread-safe.
 */
public final class Call {

    private enum State {
        QUEUED,
        BEGUN,
        WITHDRAWN,
        ANSWERED
    }

    private final Command command;
    private final Consumer<Answer> recipient;
    private final AtomicReference<State> state = new AtomicReference<>(State.QUEUED);

    public Call(Command command, Consumer<Answer> recipient) {
        this.command = command;
        this.recipient = recipient;
    }

    /** Returns the command. */
    public Command command() {
        return command;
    }

    /** The node calls this before it writes the first byte. If it returns false, the node drops the call unanswered. */
    public boolean begin() {
        return state.compareAndSet(State.QUEUED, State.BEGUN);
    }

    /** The engine calls this to cancel. If it returns true, the command is never written or answered. */
    public boolean withdraw() {
        return state.compareAndSet(State.QUEUED, State.WITHDRAWN);
    }

    /** The node calls this from its own thread. Repeated answers and answers to withdrawn calls are ignored. */
    public void answer(Answer answer) {
        State before = state.getAndUpdate(now -> now == State.WITHDRAWN ? now : State.ANSWERED);
        if (before == State.QUEUED || before == State.BEGUN) {
            recipient.accept(answer);
        }
    }
}
