// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The fields of one or several replies to Redis' INFO. The checks of a server read from them whether it is a master,
 * and whether it has restarted or evicted keys. Immutable.
 */
public final class InfoReply {

    /** No fields. */
    public static final InfoReply NONE = new InfoReply("\n");

    /** The value of a counter that the server does not show. */
    public static final long UNKNOWN = -1;

    private final String text;

    private InfoReply(String text) {
        this.text = text;
    }

    /** These fields and those of a further reply. */
    public InfoReply and(byte[] reply) {
        return new InfoReply(text + new String(reply, UTF_8) + "\n");
    }

    /**
     * The value of a field, or {@code otherwise} if it is absent or blank. Searches in place, because a batch may read
     * fields.
     */
    public String field(String name, String otherwise) {
        for (int at = text.indexOf(name); at >= 0; at = text.indexOf(name, at + 1)) {
            int colon = at + name.length();
            if (text.charAt(at - 1) == '\n' && text.charAt(colon) == ':') {
                String value =
                        text.substring(colon + 1, text.indexOf('\n', colon)).strip();
                return value.isEmpty() ? otherwise : value;
            }
        }
        return otherwise;
    }

    /** The value of a counter, or {@link #UNKNOWN}. */
    public long count(String name) {
        try {
            return Long.parseLong(field(name, "-1"));
        } catch (NumberFormatException masked) {
            return UNKNOWN;
        }
    }
}
