// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.server;

/** One redis-server as its backend sees it. A backend that cannot do something throws {@link io.camelredlock.testkit.NotPossibleHereException}. */
public interface Server extends AutoCloseable {

    String host();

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
