// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import io.camelredlock.core.Answer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Which server each configured node turned out to be. A server that goes by two names votes once: by the one that
 * stands first in the list, whichever connected first (S-N2). Shared by the nodes of one engine, safe for use by several
 * threads.
 */
public final class ServerIdentities {

    private final List<String> names;
    private final boolean mayShare;
    private final AtomicReferenceArray<String> runIds;
    private final AtomicReferenceArray<Optional<Answer>> refusals;

    /** {@code mayShare}: there are two nodes, each alone in its list, so one server may vote for both. */
    public ServerIdentities(List<String> names, boolean mayShare) {
        this.mayShare = mayShare;
        this.names = List.copyOf(names);
        this.runIds = new AtomicReferenceArray<>(names.size());
        this.refusals = new AtomicReferenceArray<>(names.size());
        for (int index = 0; index < names.size(); index++) {
            runIds.set(index, "");
            refusals.set(index, Optional.empty());
        }
    }

    /** The node with that index speaks to the server with that run id; empty if it is not connected or cannot know. */
    public synchronized void claim(int index, String runId) {
        runIds.set(index, runId);
        for (int each = 0; each < names.size(); each++) {
            refusals.set(each, mayShare ? Optional.empty() : refusal(each));
        }
    }

    /** Why the node with that index does not vote, if its server is another node's already. Cheap. */
    public Optional<Answer> refused(int index) {
        return refusals.get(index);
    }

    /** Whether the two nodes may share a server and are not known to have different ones. */
    public boolean mayBeShared() {
        return mayShare
                && (runIds.get(0).isEmpty()
                        || runIds.get(1).isEmpty()
                        || runIds.get(0).equals(runIds.get(1)));
    }

    private Optional<Answer> refusal(int index) {
        String runId = runIds.get(index);
        for (int earlier = 0; earlier < index && !runId.isEmpty(); earlier++) {
            if (runIds.get(earlier).equals(runId)) {
                return Optional.of(Answer.ineligible("it is the same server as node " + names.get(earlier)
                        + ", which stands before it in nodes; each server votes once"));
            }
        }
        return Optional.empty();
    }
}
