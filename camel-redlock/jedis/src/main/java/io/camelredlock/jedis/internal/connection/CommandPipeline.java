// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;

/** Sends several commands in one write, and reads their replies in order. */
public interface CommandPipeline {

    /** Puts a command into the buffer. */
    void sendCommand(CommandArguments command);

    /** Sends the buffer. */
    void flush();

    /** Returns the next reply; an error reply is a value. */
    @Nullable
    Object read();
}
