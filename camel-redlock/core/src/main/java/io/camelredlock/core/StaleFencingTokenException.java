// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import io.camelredlock.core.spi.LogEscaping;

/** Thrown when a resource has seen a newer holder. The caller's lease has ended and its work must stop. */
public final class StaleFencingTokenException extends RedlockException {

    private static final long serialVersionUID = 1L;

    private final long fencingToken;

    /**
     * Creates the exception, for code that checks fencing tokens.
     *
     * @param resource the name of the resource, for the message
     * @param fencingToken the rejected token
     */
    public StaleFencingTokenException(String resource, long fencingToken) {
        super(LogEscaping.of(resource) + " refuses fencing token " + fencingToken + ": it has seen a newer holder");
        this.fencingToken = fencingToken;
    }

    /** Returns the rejected token. */
    public long fencingToken() {
        return fencingToken;
    }
}
