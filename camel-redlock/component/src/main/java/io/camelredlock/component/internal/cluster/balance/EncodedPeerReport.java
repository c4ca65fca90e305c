// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.balance;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.BitSet;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A {@link PeerReport} as Redis stores it: {@code ID VERSION WEIGHT LEADS DECLINES}, with the sets in Base64. Later
 * releases may append fields.
 *
 * @param version rises with each change, because a node may still list an older entry of the same member
 */
record EncodedPeerReport(PeerReport peer, long version) {

    private static final Pattern FORMAT = Pattern.compile("(\\S+) (\\d{1,18}) (\\d{1,9}) (\\S*) (\\S*)(?: .*)?");

    /** Returns empty for a text that another program wrote. */
    static Optional<EncodedPeerReport> parse(String text, int namespaces) {
        Matcher fields = FORMAT.matcher(text);
        if (!fields.matches()) {
            return Optional.empty();
        }
        try {
            PeerReport peer = new PeerReport(
                    URLDecoder.decode(fields.group(1), StandardCharsets.UTF_8),
                    Integer.parseInt(fields.group(3)),
                    decode(fields.group(4)).get(0, namespaces),
                    decode(fields.group(5)).get(0, namespaces));
            return Optional.of(new EncodedPeerReport(peer, Long.parseLong(fields.group(2))));
        } catch (IllegalArgumentException garbled) {
            return Optional.empty();
        }
    }

    String text() {
        String id = URLEncoder.encode(peer.id(), StandardCharsets.UTF_8);
        return id + " " + version + " " + peer.weight() + " " + encode(peer.leads()) + " " + encode(peer.declines());
    }

    /** An empty set is written as one byte, so that no field is empty. */
    private static String encode(BitSet bits) {
        return Base64.getEncoder().encodeToString(bits.isEmpty() ? new byte[1] : bits.toByteArray());
    }

    private static BitSet decode(String text) {
        return BitSet.valueOf(Base64.getDecoder().decode(text));
    }
}
