// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.server;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How one redis-server is started.
 *
 * @param password empty for none
 * @param arguments override the defaults
 * @param sentinelFile supplies a new configuration file if the server is a Sentinel
 */
public record ServerSettings(
        String password, List<String> arguments, @Nullable Supplier<String> sentinelFile) {

    public ServerSettings {
        arguments = List.copyOf(arguments);
    }

    public ServerSettings(String password, List<String> arguments) {
        this(password, arguments, null);
    }

    /** Adds arguments that the present ones override. */
    public ServerSettings withDefaults(String... defaults) {
        return new ServerSettings(
                password, Stream.concat(Stream.of(defaults), arguments.stream()).toList(), sentinelFile);
    }

    /** Returns all arguments but address and folder. By default the server writes nothing to disk. */
    List<String> commandLine() {
        List<String> line = new ArrayList<>(List.of("--save", "", "--appendonly", "no"));
        if (!password.isEmpty()) {
            line.addAll(List.of("--requirepass", password));
        }
        line.addAll(arguments);
        return line;
    }

    @Override
    public String toString() {
        return "ServerSettings"; // the arguments may hold passwords too
    }
}
