// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.jedis.internal.connection.NodeAddress;
import io.camelredlock.jedis.internal.topology.NodeUri.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the options {@code nodes} and {@code previousNodes}. Commas separate entries, but also the addresses inside one Sentinel or
 * cluster URI, and Spring and Camel split lists at every comma. So the parser ignores where the caller's list was split.
 */
public final class NodeUriParser {

    private static final Pattern SCHEME = Pattern.compile("(?i)redis(s?)[-+](sentinel|cluster)://");

    private static final Pattern MASTER_NAME = Pattern.compile("#([^#?&\\s]+)$");

    private static final String SENTINEL_FORM = "redis-sentinel://s1:26379,s2:26379,s3:26379#mymaster";
    private static final int SENTINEL_PORT = 26_379;
    private static final int REDIS_PORT = 6379;

    private final String option;
    private final Deque<String> parts = new ArrayDeque<>();

    private NodeUriParser(String option, List<String> texts) {
        this.option = option;
        for (String text : texts) {
            for (String part : text.split(",", -1)) {
                parts.add(part.strip());
            }
        }
        // Templates often end a list with a comma. A blank elsewhere suggests an unset variable, and is refused.
        if (parts.size() > 1 && parts.getLast().isEmpty()) {
            parts.removeLast();
        }
    }

    /** Reads a list that the options have already checked. */
    public static List<NodeUri> parse(List<String> texts) {
        return parse("nodes", texts);
    }

    /**
     * Reads and checks the addresses that {@code NodeUrls} has found in the value of an option.
     *
     * @throws IllegalArgumentException names the option and the rule
     */
    static List<NodeUri> parse(String option, List<String> texts) {
        return new NodeUriParser(option, texts).entries();
    }

    private List<NodeUri> entries() {
        List<NodeUri> entries = new ArrayList<>();
        while (!parts.isEmpty()) {
            entries.add(entry());
        }
        requireDistinct(entries.stream().map(NodeUri::name).toList());
        if (entries.size() > 1 && entries.stream().anyMatch(entry -> entry.kind() == Kind.CLUSTER)) {
            throw refused(
                    "contains a Redis Cluster and other nodes; a cluster counts as three nodes, so list it alone");
        }
        return List.copyOf(entries);
    }

    private NodeUri entry() {
        Matcher scheme = SCHEME.matcher(parts.element());
        if (scheme.lookingAt()) {
            boolean tls = !scheme.group(1).isEmpty();
            return "sentinel".equalsIgnoreCase(scheme.group(2))
                    ? sentinelGroup(scheme.group(), tls)
                    : cluster(scheme.group(), tls);
        }
        String part = parts.remove();
        if (part.contains("#") || part.startsWith("sentinel://")) {
            throw refused(
                    "contains a '#' or a Sentinel in a plain address; remove a comment, or write a Sentinel group as "
                            + SENTINEL_FORM);
        }
        return new NodeUri(Kind.ADDRESS, List.of(NodeAddress.parse(option, part)), "");
    }

    private NodeUri sentinelGroup(String scheme, boolean tls) {
        List<NodeAddress> sentinels = new ArrayList<>();
        while (continues(scheme)) {
            String part = parts.remove().replace(scheme, "");
            Matcher name = MASTER_NAME.matcher(part);
            boolean isLast = name.find();
            if (!isLast && part.matches(".*(#.*|/\\D.*)")) {
                break;
            }
            sentinels.add(address(isLast ? part.substring(0, name.start()) : part, SENTINEL_PORT, tls));
            if (isLast) {
                requireDistinct(sentinels);
                return new NodeUri(Kind.SENTINEL, List.copyOf(sentinels), name.group(1));
            }
        }
        throw refused(
                "contains a Sentinel group that does not end with the name of its master; write " + SENTINEL_FORM);
    }

    private NodeUri cluster(String scheme, boolean tls) {
        List<NodeAddress> seeds = new ArrayList<>();
        while (continues(scheme)) {
            seeds.add(address(parts.remove().replace(scheme, ""), REDIS_PORT, tls));
        }
        return new NodeUri(Kind.CLUSTER, seeds.stream().distinct().toList(), "");
    }

    /** Whether the next part belongs to the current URI. Users may repeat the scheme before each address. */
    private boolean continues(String scheme) {
        String next = parts.peek();
        return next != null && (next.startsWith(scheme) || !next.contains("://"));
    }

    private NodeAddress address(String text, int defaultPort, boolean tls) {
        boolean lacksPort = text.matches("\\[.*]|[^:/]+");
        NodeAddress address = NodeAddress.parse(option, lacksPort ? text + ":" + defaultPort : text);
        return new NodeAddress(address.host(), address.port(), tls);
    }

    private void requireDistinct(List<?> voters) {
        Set<Object> seen = new HashSet<>();
        for (Object voter : voters) {
            if (!seen.add(voter)) {
                throw refused("contains " + voter + " twice; each server votes once");
            }
        }
    }

    private IllegalArgumentException refused(String rule) {
        return new IllegalArgumentException(option + " " + rule);
    }
}
