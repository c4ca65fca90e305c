// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

/** A source whose server keeps its items through a {@link ServerRestart}. */
interface RestartableSource extends Source {

    void stop() throws Exception;

    /** Starts the stopped server with its data and its address, and returns when it takes items again. */
    void startAgain() throws Exception;
}
