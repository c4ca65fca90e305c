// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

/** The engine was closed before or during the call. */
public final class RedlockClosedException extends RedlockException {

    private static final long serialVersionUID = 1L;

    /** Public so that you can test code that handles this exception. */
    public RedlockClosedException() {
        super("the redlock engine is closed. A restart of Camel or Spring opens a new one: use @WithLock, or call"
                + " redlock() on the RedlockClusterService or RedlockComponent for each use");
    }
}
