// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.specification;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Visits every reachable state of a small model, breadth first. A state is a row of bytes. */
abstract class ExhaustiveModel {

    private final Map<String, Integer> depths = new HashMap<>();
    private final Deque<byte[]> open = new ArrayDeque<>();
    private int depth;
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
            byte[] next = open.remove();
            depth = depths.getOrDefault(text(next), 0) + 1;
            expand(next);
        }
        return violated;
    }

    final void violation() {
        violated = true;
    }

    /** The number of states visited. */
    final int states() {
        return depths.size();
    }

    /** The number of events on the shortest path to the last state. */
    final int depth() {
        return depth;
    }

    final void to(byte[] from, Consumer<byte[]> event) {
        byte[] next = from.clone();
        event.accept(next);
        visit(next);
    }

    private void visit(byte[] state) {
        byte[] one = canonical(state);
        if (depths.putIfAbsent(text(one), depth) == null) {
            open.add(one);
        }
    }

    private static String text(byte[] state) {
        return new String(state, StandardCharsets.ISO_8859_1);
    }
}
