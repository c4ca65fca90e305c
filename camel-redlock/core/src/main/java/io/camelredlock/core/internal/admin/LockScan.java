// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.admin;

import io.camelredlock.core.Resource;
import io.camelredlock.core.integration.HeldLock;
import io.camelredlock.core.integration.LockList;
import io.camelredlock.core.internal.concurrent.InlineSerialExecutor;
import io.camelredlock.core.internal.round.NodeGroup;
import io.camelredlock.core.internal.round.QuorumFailure;
import io.camelredlock.core.internal.round.Round;
import io.camelredlock.core.internal.round.Votes;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.core.spi.Vote;
import io.camelredlock.core.spi.Waiting;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * Lists the locks of all members for an operator. It collects their names from the nodes page by page, and then asks
 * who holds them. A lock has keys on a quorum, so the pages of any quorum contain it. It blocks the caller's thread,
 * and serves one call.
 */
public final class LockScan {

    /** A large Redis has thousands of pages, and one late answer must not waste them all. */
    private static final int TRIES_PER_PAGE = 3;

    /** A larger burst would delay the extensions that share the connections. */
    private static final int LOOKUPS_AT_ONCE = 25;

    private static final List<Resource> ANY_LOCK = List.of(Resource.lock("*"));

    private final NodeGroup nodes;
    private final int limit;
    private final long[] cursors;
    private final int[] timeouts;
    private final BitSet searching = new BitSet();
    private final BitSet finished = new BitSet();
    private final SortedSet<Resource> found = new TreeSet<>();
    private Votes latest;

    public LockScan(NodeGroup nodes, int limit) {
        this.nodes = nodes;
        this.limit = limit;
        this.cursors = new long[nodes.size()];
        this.timeouts = new int[nodes.size()];
        this.latest = Votes.none(nodes.size());
        searching.set(0, nodes.size());
    }

    public LockList run() {
        do {
            nextPage();
        } while (!isComplete()
                && found.size() <= limit
                && !Thread.currentThread().isInterrupted());
        List<Resource> names = found.stream().limit(limit).toList();
        List<HeldLock> locks = new ArrayList<>();
        for (int from = 0; from < names.size(); from += LOOKUPS_AT_ONCE) {
            List<CompletableFuture<Optional<HeldLock>>> holders = names.stream()
                    .skip(from)
                    .limit(LOOKUPS_AT_ONCE)
                    .map(lock -> HolderLookup.run(nodes, lock))
                    .toList();
            holders.forEach(holder -> Waiting.on(holder).ifPresent(locks::add));
        }
        return new LockList(locks, !isComplete() || found.size() > limit);
    }

    private boolean isComplete() {
        return nodes.quorum().isReachedBy(finished);
    }

    private void nextPage() {
        Votes votes = Waiting.on(new Round(nodes, new InlineSerialExecutor(), _ -> false)
                .ask(node -> searching.get(node) ? command(node) : null));
        for (int node : searching.stream().toArray()) {
            Vote vote = Objects.requireNonNull(votes.of(node));
            latest = latest.with(node, vote);
            searching.set(node, vote.kind() == Vote.Kind.GRANTED ? read(node, vote) : mayRepeat(node, vote));
        }
        if (!nodes.quorum().isReachedBy(searching, finished)) {
            throw QuorumFailure.of("listing the locks", nodes.quorum(), latest.list());
        }
    }

    private Command command(int node) {
        return nodes.command(Verb.LIST, ANY_LOCK, List.of(), nodes.options().ttl(), List.of(cursors[node]));
    }

    private boolean mayRepeat(int node, Vote vote) {
        return vote.kind() == Vote.Kind.UNANSWERED && ++timeouts[node] < TRIES_PER_PAGE;
    }

    /** Returns whether the node has another page. */
    private boolean read(int node, Vote page) {
        page.answer().members().forEach(entry -> found.add(new Resource(Resource.Space.LOCK, entry.id())));
        cursors[node] = page.answer().fences().getFirst();
        timeouts[node] = 0;
        finished.set(node, cursors[node] == 0);
        return cursors[node] != 0;
    }
}
