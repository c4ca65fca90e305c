// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.specification;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/** Visits every reachable state of a small model, breadth first. A state is a row of bytes. */
abstract class ExhaustiveModel {

    private final Set<String> visited = new HashSet<>();
    private final Deque<byte[]> open = new ArrayDeque<>();

    private boolean violated;

    /** The initial state. */
    abstract byte[] start();

    /** Passes each successor of the state to {@link #to}, and reports any {@link #violation}. */
    abstract void expand(byte[] state);

    /** Maps all states that differ only in the names of nodes or clients to one. */
    byte[] canonical(byte[] state) {
        return state;
    }

    /** Visits all states, or stops at the first violation. */
    final boolean findsViolation() {
        visit(start());
        while (!open.isEmpty() && !violated) {
            expand(open.remove());
        }
        return violated;
    }

    final void violation() {
        violated = true;
    }

    /** The number of states visited. */
    final int states() {
        return visited.size();
    }

    final void to(byte[] from, Consumer<byte[]> event) {
        byte[] next = from.clone();
        event.accept(next);
        visit(next);
    }

    /** Takes a successor that is no changed copy of its predecessor. */
    final void visit(byte[] state) {
        byte[] one = canonical(state);
        if (visited.add(text(one))) {
            open.add(one);
        }
    }

    private static String text(byte[] state) {
        return new String(state, StandardCharsets.ISO_8859_1);
    }
}
