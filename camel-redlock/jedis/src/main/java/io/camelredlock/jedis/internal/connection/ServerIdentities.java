// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import io.camelredlock.core.spi.Answer;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Records which server each node of an engine reached. A server with two addresses votes only for the node that is
 * listed first (S-N2). Safe for use by several threads.
 */
public final class ServerIdentities {

    private final List<String> names;
    private final boolean mayShare;
    private final List<String> runIds;
    private final List<Optional<Answer>> refusals;

    /** {@code mayShare}: there are two nodes, each alone in its list, so one server may vote for both. */
    public ServerIdentities(List<String> names, boolean mayShare) {
        this.mayShare = mayShare;
        this.names = List.copyOf(names);
        this.runIds = new CopyOnWriteArrayList<>(Collections.nCopies(names.size(), ""));
        this.refusals = new CopyOnWriteArrayList<>(Collections.nCopies(names.size(), Optional.empty()));
    }

    /** Records the run id of a node's server; empty if the node is disconnected or the id is unknown. */
    public synchronized void claim(int index, String runId) {
        runIds.set(index, runId);
        for (int each = 0; each < names.size(); each++) {
            refusals.set(each, mayShare ? Optional.empty() : refusal(each));
        }
    }

    /** The refusal of a node whose server already votes for another node. Cheap. */
    public Optional<Answer> refused(int index) {
        return refusals.get(index);
    }

    /** Whether the two nodes may share a server and are not known to have different ones. */
    public boolean mayBeShared() {
        return mayShare && (runIds.contains("") || runIds.get(0).equals(runIds.get(1)));
    }

    private Optional<Answer> refusal(int index) {
        int first = runIds.indexOf(runIds.get(index));
        return first == index || runIds.get(index).isEmpty()
                ? Optional.empty()
                : Optional.of(Answer.ineligible("it is the same server as node " + names.get(first)
                        + ", which is listed first; each server counts only once"));
    }
}
