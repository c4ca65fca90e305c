// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings that all members must share (S-N3). Every node stores them, and every script that grants compares them.
 *
 * @param clusterId names the list of nodes
 * @param scheme version of keys and scripts
 * @param maxTtlMillis the longest ttl in use
 * @param driftFactor the margin for clocks that run at different rates
 */
public record Fingerprint(String clusterId, int scheme, long maxTtlMillis, double driftFactor) {

    private static final int FIRST_SCHEME = 1;

    private static final Pattern TEXT =
            Pattern.compile("(.*)\\|(\\d{1,9})\\|(\\d{1,18})\\|([0-9.E-]{1,30})", Pattern.DOTALL);

    private static final String CLUSTER_ADVICE =
            "; a clusterId that is not set follows from nodes as written, so localhost and 127.0.0.1 make two: write the"
                    + " same addresses in every client or set the same clusterId; only if the list of nodes is being changed,"
                    + " set previousNodes";

    private static final String TTL_ADVICE =
            "; set the same maxTtl in all members, and to change it set previousMaxTtl. Without"
                    + " maxTtl, ttls of 5 to 20 s mix, but none may exceed that of a member that runs 0.1.0, sets maxTtl or is strict";

    public static Optional<Fingerprint> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new Fingerprint(
                    parts.group(1),
                    Integer.parseInt(parts.group(2)),
                    Long.parseLong(parts.group(3)),
                    Double.parseDouble(parts.group(4))));
        } catch (NumberFormatException garbage) {
            return Optional.empty();
        }
    }

    /** This fingerprint and, if there is an earlier scheme, that of the previous release. */
    Stream<Fingerprint> withPreviousScheme() {
        Fingerprint previous = new Fingerprint(clusterId, scheme - 1, maxTtlMillis, driftFactor);
        return scheme > FIRST_SCHEME ? Stream.of(this, previous) : Stream.of(this);
    }

    /** The form that the nodes store. */
    public String text() {
        return clusterId + "|" + scheme + "|" + maxTtlMillis + "|" + driftFactor;
    }

    /** Explains to an operator why a node that stores {@code theirs} refuses this member. */
    public String differencesTo(String theirs) {
        return parse(theirs)
                .map(other -> "this node serves a cluster with " + String.join(", ", differences(other))
                        + "; all its clients must agree, and the stored settings expire when nobody uses it for 3 maxTtl"
                        + (clusterId.equals(other.clusterId) ? "" : CLUSTER_ADVICE)
                        + (maxTtlMillis == other.maxTtlMillis ? "" : TTL_ADVICE)
                        + (scheme == other.scheme ? "" : "; to upgrade its members leave out no release between"))
                .orElse("this node keeps a configuration that this version cannot read");
    }

    private List<String> differences(Fingerprint other) {
        List<String> differences = new ArrayList<>();
        if (!clusterId.equals(other.clusterId)) {
            differences.add("clusterId '" + other.clusterId + "' (here '" + clusterId + "')");
        }
        if (maxTtlMillis != other.maxTtlMillis) {
            differences.add("maxTtl " + other.maxTtlMillis + " ms (here " + maxTtlMillis + " ms)");
        }
        if (driftFactor != other.driftFactor) {
            differences.add("driftFactor " + other.driftFactor + " (here " + driftFactor + ")");
        }
        if (scheme != other.scheme) {
            differences.add("scheme version " + other.scheme + " (here " + scheme + ")");
        }
        return differences;
    }
}
