// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.server;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One redis-server as its backend sees it. A backend that cannot do something throws {@link
 * io.camelredlock.testkit.NotPossibleHereException}.
 */
public interface Server extends AutoCloseable {

    /** The address that the kit announces, and so must bind. */
    String LOOPBACK = "127.0.0.1";

    /** Launches all servers, then waits for each. If one fails, it closes them all. */
    static <S extends Server> List<S> startAll(
            List<ServerSettings> settings, Function<ServerSettings, S> launch, Consumer<S> awaitStart) {
        List<S> servers = new ArrayList<>();
        try {
            settings.forEach(one -> servers.add(launch.apply(one)));
            servers.forEach(awaitStart);
            return servers;
        } catch (RuntimeException e) {
            servers.forEach(Server::close);
            throw e;
        }
    }

    default String host() {
        return LOOPBACK;
    }

    int port();

    long pid();

    /** Whether the server's process is there, frozen or not. */
    boolean isRunning();

    void freeze();

    void thaw();

    /** Kills the server and waits until it has exited. */
    void kill();

    /** Starts a killed server again on its port, with what it had written to disk. */
    void restart();

    /** Starts a killed server again on its port, without anything it had written to disk. */
    void restartEmpty();

    /** Returns the server's log since its last start. */
    String log();

    /** Ends the server for good and removes its files. */
    @Override
    void close();
}
