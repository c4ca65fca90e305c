// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import io.camelredlock.jedis.JedisOptions;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import redis.clients.jedis.exceptions.JedisDataException;

/** The ACL user lacks a permission. The message names it and the command that grants it. */
public final class MissingPermission extends JedisDataException {

    private static final long serialVersionUID = 1L;

    /** The commands that an ACL user needs. */
    static final String COMMANDS =
            "+auth +hello +client|setname +eval +evalsha +info +ping +script|load +select +subscribe"
                    + " +unsubscribe +time +get +set +del +pttl +pexpire +hset +hmget +hdel +zadd +zrem +zrange"
                    + " +zremrangebyscore +publish";

    /**
     * Matches the server's refusal of a command. In a script, the server leaves out the error code. Redis 8 and Valkey
     * use the last wording.
     */
    static final Pattern REFUSAL = Pattern.compile("\\bNOPERM\\b|The user executing the script|ACL failure in script");

    private static final Pattern KEY = Pattern.compile("access (a|one of the|at least one of the|the '.*') keys?\\b");
    private static final Pattern CHANNEL = Pattern.compile("\\bchannels?\\b");
    private static final Pattern COMMAND = Pattern.compile("run the '([a-z0-9|_-]{1,40})' command");

    private MissingPermission(String message) {
        super(message);
    }

    /** Explains a permission error, and returns any other error unchanged. */
    static JedisDataException explained(JedisDataException error, JedisOptions options, Credentials user) {
        String message = String.valueOf(error.getMessage());
        return REFUSAL.matcher(message).find() ? new MissingPermission(missing(message, options, user)) : error;
    }

    private static String missing(String message, JedisOptions options, Credentials user) {
        String cell = options.nodes().getFirst().contains("-cluster://") ? "{?m}" : "";
        String prefix = options.keyPrefix();
        String names = prefix.endsWith(":") ? prefix.substring(0, prefix.length() - 1) : prefix;
        String line = "; allow it by ACL SETUSER " + user + " ";
        if (KEY.matcher(message).find()) {
            return "access to the keys of keyPrefix '" + prefix + "'" + line
                    + (names.isEmpty() ? "~*" : "~" + cell + names + "* ~" + cell + "{" + names + "*");
        }
        if (CHANNEL.matcher(message).find()) {
            return "access to the channels of keyPrefix '" + prefix + "'" + line + "&" + cell + names + "*";
        }
        Matcher command = COMMAND.matcher(message);
        return (command.find() ? "the command " + command.group(1) : "a command that a script calls") + line + COMMANDS;
    }
}
