// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import java.nio.charset.StandardCharsets;
import redis.clients.jedis.args.Rawable;

/** An argument of a command that Jedis writes without copying it. */
final class Argument implements Rawable {

    private final byte[] bytes;

    private Argument(byte[] bytes) {
        this.bytes = bytes;
    }

    static Rawable of(String text) {
        return new Argument(text.getBytes(StandardCharsets.UTF_8));
    }

    static Rawable of(long number) {
        return of(Long.toString(number));
    }

    @Override
    public byte[] getRaw() {
        return bytes;
    }
}
