// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

/** The base class of this library's exceptions for causes outside the caller's control. */
public abstract class RedlockException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    RedlockException(String message) {
        super(message);
    }
}
