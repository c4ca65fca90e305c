// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.config;

import io.camelredlock.core.spi.Node;
import io.camelredlock.core.spi.NodeLists;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * A strict majority of the configured nodes, reachable or not. While the list of nodes changes, it is a majority of
 * each list (S-N3), so it overlaps the quorum of a member that knows only one list. Immutable.
 */
public final class Quorum {

    /** The time of a quorum that is never reached. */
    public static final long NEVER = Long.MAX_VALUE;

    private final List<BitSet> lists;
    /** The same lists as arrays, which are faster to count: the engine asks after every vote. */
    private final int[][] members;

    private final int size;

    /** Takes the numbers of the nodes in each list. */
    public Quorum(List<BitSet> lists) {
        this.lists = List.copyOf(lists);
        this.members = lists.stream().map(list -> list.stream().toArray()).toArray(int[][]::new);
        BitSet all = new BitSet();
        lists.forEach(all::or);
        this.size = all.cardinality();
    }

    public List<BitSet> lists() {
        return lists;
    }

    /** The quorum of one list of this size. */
    public static Quorum of(int nodes) {
        BitSet all = new BitSet();
        all.set(0, nodes);
        return new Quorum(List.of(all));
    }

    /** Whether the union of these sets is a quorum. */
    public boolean isReachedBy(BitSet... parts) {
        for (int[] list : members) {
            if (counted(list, parts) < needed(list)) {
                return false;
            }
        }
        return true;
    }

    /** Whether the nodes are a majority of at least one list. */
    public boolean isReachedInOneListBy(BitSet nodes) {
        return Stream.of(members).anyMatch(list -> counted(list, nodes) >= needed(list));
    }

    /** Whether the nodes are a quorum without those that are gone. */
    public boolean isReachedWithout(BitSet gone, BitSet nodes) {
        BitSet left = (BitSet) nodes.clone();
        left.andNot(gone);
        return isReachedBy(left);
    }

    /** Returns the node lists that contain the node, as bits: 1 for the first list, 2 for the second. */
    public int listsOf(int node) {
        int sum = 0;
        for (int list = 0; list < lists.size(); list++) {
            sum += lists.get(list).get(node) ? 1 << list : 0;
        }
        return sum;
    }

    private static int counted(int[] list, BitSet... parts) {
        int count = 0;
        for (int node : list) {
            for (BitSet part : parts) {
                if (part.get(node)) {
                    count++;
                    break;
                }
            }
        }
        return count;
    }

    private static int needed(int[] list) {
        return list.length / 2 + 1;
    }

    /** The earliest time at which a quorum counts, given the time from which each node counts. */
    public long earliest(long[] fromByNode) {
        BitSet nodes = new BitSet();
        long[] times = fromByNode.clone();
        Arrays.sort(times);
        for (long time : times) {
            for (int node = 0; node < fromByNode.length; node++) {
                if (fromByNode[node] == time) {
                    nodes.set(node);
                }
            }
            if (isReachedBy(nodes)) {
                return time;
            }
        }
        return NEVER;
    }

    /** How many nodes there are in all lists together. */
    public int nodes() {
        return size;
    }

    /** Describes the quorum for error messages. */
    @Override
    public String toString() {
        return describe(members[0]) + " nodes"
                + (members.length == 1 ? "" : " and " + describe(members[1]) + " previousNodes");
    }

    private static String describe(int[] list) {
        return needed(list) + " of " + list.length;
    }

    /** The quorum over all lists of an engine. */
    public static Quorum of(NodeLists lists) {
        List<Node> all = lists.all();
        return new Quorum(Stream.of(lists.nodes(), lists.previous())
                .filter(list -> !list.isEmpty())
                .map(list -> numbers(all, list))
                .toList());
    }

    private static BitSet numbers(List<Node> all, List<Node> list) {
        BitSet numbers = new BitSet();
        list.forEach(node -> numbers.set(all.indexOf(node)));
        return numbers;
    }
}
