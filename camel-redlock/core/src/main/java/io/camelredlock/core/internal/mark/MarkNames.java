// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.mark;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.camelredlock.core.Resource;
import io.camelredlock.core.spi.Digests;
import io.camelredlock.core.spi.LogEscaping;
import java.nio.ByteBuffer;

/**
 * Names the two resources of each key of work: the lease on the work in progress, and the <i>mark</i> that records
 * finished work. No two keys share a resource (S-W1). Immutable.
 *
 * @param name the name under which the members share a set of keys, such as that of a repository
 */
public record MarkNames(String name) {

    private static final int LONGEST_NAME = 200;
    private static final String HASHED = "#";

    public MarkNames {
        if (name.isBlank() || name.length() > LONGEST_NAME || name.chars().anyMatch(c -> ":{}".indexOf(c) >= 0)) {
            throw new IllegalArgumentException("name must have 1 to " + LONGEST_NAME
                    + " characters and contain no colon or brace, but is '" + LogEscaping.of(name) + "'");
        }
    }

    /** The lease that guards the work on a key. */
    public Resource work(String key) {
        return new Resource(Resource.Space.ONCE, qualified(key));
    }

    public Resource mark(String key) {
        return new Resource(Resource.Space.MARK, qualified(key));
    }

    /** Stands for all marks of the name. */
    public Resource all() {
        return new Resource(Resource.Space.MARK, name);
    }

    /**
     * Joins the name and the key, and hashes a key that is unfit for Redis: a closing brace could form a hash tag, and
     * UTF-8 turns every unpaired surrogate into the same question mark.
     */
    private String qualified(String key) {
        String plain = name + ":" + key;
        if (!key.startsWith(HASHED) && key.indexOf('}') < 0 && fitsUtf8(plain)) {
            return plain;
        }
        ByteBuffer chars = ByteBuffer.allocate(Character.BYTES * key.length());
        chars.asCharBuffer().put(key);
        return name + ":" + HASHED + Digests.hex("SHA-256", chars.array());
    }

    /**
     * Whether the text survives UTF-8 unchanged and is short enough for a resource. Most keys are ASCII, and need no
     * trial encoding.
     */
    private static boolean fitsUtf8(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > Byte.MAX_VALUE) {
                byte[] bytes = text.getBytes(UTF_8);
                return bytes.length <= Resource.MAX_BYTES && text.equals(new String(bytes, UTF_8));
            }
        }
        return text.length() <= Resource.MAX_BYTES;
    }
}
