// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.specification;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * A holder in doubt tries to resume beside rivals, on nodes that keep their data (S-J1, S-J2). It must not reach a
 * quorum once a rival has begun, nor a rival begin while it has one.
 *
 * <p>Keys expire and meta hashes vanish at any moment, and a command may arrive late or lose its reply. A vote dies
 * with its key, because the deadline that it gives precedes the expiry.
 *
 * <p>A state is a row of bytes. Of each node: its owner, its counter, and whether a grant is unreleased. Of the holder
 * and each rival: the nodes whose votes count. Last whether a rival has begun.
 */
final class DoubtModel extends ExhaustiveModel {

    /** When a rival mints. */
    enum Rival {
        /** After an unreleased grant, in a second round. */
        OF_THIS_RELEASE,
        /** With its grant. */
        OF_THE_PREVIOUS_RELEASE
    }

    /** Deliberate bugs. */
    enum Mutant {
        FREE_KEY_IS_A_PROOF,
        LOWER_COUNTER_IS_A_PROOF,
        REFUSAL_RAISES_THE_COUNTER,
        RIVAL_BEGINS_WITHOUT_MINTING
    }

    private static final int OWNER = 0;
    private static final int COUNTER = 1;
    private static final int UNRELEASED = 2;

    private static final byte HOLDER = 1;

    /** The fencing token of the holder, and any that a rival mints. */
    private static final byte OURS = 1;

    private static final byte HIGHER = 2;

    private final int nodes;
    private final int fullNodes;
    private final List<Rival> rivals;
    private final Set<Mutant> mutants = EnumSet.noneOf(Mutant.class);
    private final int begun;
    private boolean hasResumed;

    /** The holder has its keys and its counter on the first {@code fullNodes}. */
    DoubtModel(int nodes, int fullNodes, List<Rival> rivals, Mutant... mutants) {
        this.nodes = nodes;
        this.fullNodes = fullNodes;
        this.rivals = rivals;
        this.mutants.addAll(Set.of(mutants));
        this.begun = votes(HOLDER + rivals.size()) + 1;
    }

    boolean hasResumed() {
        return hasResumed;
    }

    private static int at(int node, int field) {
        return 3 * node + field;
    }

    private int votes(int client) {
        return 3 * nodes + client - HOLDER;
    }

    private boolean hasQuorum(byte[] state, int client) {
        return 2 * Integer.bitCount(state[votes(client)]) > nodes;
    }

    @Override
    byte[] start() {
        byte[] start = new byte[begun + 1];
        for (int node = 0; node < fullNodes; node++) {
            start[at(node, OWNER)] = HOLDER;
            start[at(node, COUNTER)] = OURS;
        }
        return start;
    }

    @Override
    void expand(byte[] state) {
        hasResumed |= hasQuorum(state, HOLDER);
        if (hasQuorum(state, HOLDER) && state[begun] == 1) {
            violation();
        }
        for (int node = 0; node < nodes; node++) {
            forget(state, node);
            resume(state, node);
        }
        for (int rival = HOLDER + 1; rival <= HOLDER + rivals.size(); rival++) {
            for (int node = 0; node < nodes; node++) {
                acquire(state, rival, node);
                mintOrRelease(state, rival, node);
            }
            if (hasQuorum(state, rival)) {
                to(state, next -> next[begun] = 1);
            }
        }
    }

    private void forget(byte[] state, int node) {
        int owner = state[at(node, OWNER)];
        if (owner != 0) {
            to(state, next -> {
                next[at(node, OWNER)] = 0;
                next[at(node, UNRELEASED)] = (byte) Integer.signum(state[at(node, COUNTER)]);
                for (int client = HOLDER; client <= HOLDER + rivals.size(); client++) {
                    next[votes(client)] &= (byte) ~(1 << node);
                }
            });
        }
        to(state, next -> {
            next[at(node, COUNTER)] = 0;
            next[at(node, UNRELEASED)] = 0;
        });
    }

    private void resume(byte[] state, int node) {
        byte raised = (byte) Math.max(state[at(node, COUNTER)], OURS);
        if (state[at(node, OWNER)] == HOLDER || isProof(state, node)) {
            for (int vote : new int[] {0, 1 << node}) {
                to(state, next -> {
                    next[at(node, OWNER)] = HOLDER;
                    next[at(node, COUNTER)] = raised;
                    next[votes(HOLDER)] |= (byte) vote;
                });
            }
        } else if (mutants.contains(Mutant.REFUSAL_RAISES_THE_COUNTER)) {
            to(state, next -> next[at(node, COUNTER)] = raised);
        }
    }

    private boolean isProof(byte[] state, int node) {
        int counter = state[at(node, COUNTER)];
        return counter == OURS
                || (state[at(node, OWNER)] == 0 && mutants.contains(Mutant.FREE_KEY_IS_A_PROOF))
                || (counter < OURS && mutants.contains(Mutant.LOWER_COUNTER_IS_A_PROOF));
    }

    private void acquire(byte[] state, int rival, int node) {
        if (state[at(node, OWNER)] != 0) {
            return;
        }
        boolean defers = rivals.get(rival - HOLDER - 1) == Rival.OF_THIS_RELEASE && state[at(node, UNRELEASED)] == 1;
        to(state, next -> {
            next[at(node, OWNER)] = (byte) rival;
            if (!defers) {
                mint(next, rival, node);
            } else if (mutants.contains(Mutant.RIVAL_BEGINS_WITHOUT_MINTING)) {
                next[votes(rival)] |= (byte) (1 << node);
            }
        });
    }

    private void mint(byte[] state, int rival, int node) {
        state[at(node, COUNTER)] = HIGHER;
        state[votes(rival)] |= (byte) (1 << node);
    }

    /** Only a lease that has begun ends the earlier grants with its release (S-T8). */
    private void mintOrRelease(byte[] state, int rival, int node) {
        if (state[at(node, OWNER)] != rival) {
            return;
        }
        to(state, next -> mint(next, rival, node));
        for (int endsTerm = 0; endsTerm <= state[begun]; endsTerm++) {
            byte unreleased = endsTerm == 1 ? 0 : state[at(node, UNRELEASED)];
            to(state, next -> {
                next[at(node, OWNER)] = 0;
                next[at(node, UNRELEASED)] = unreleased;
                next[votes(rival)] = 0;
            });
        }
    }
}
