// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit;

/**
 * The test needs something that this machine or these nodes lack, such as a container engine or a process to kill.
 * {@link RedisNodesExtension} skips such a test.
 */
public final class NotPossibleHereException extends UnsupportedOperationException {

    private static final long serialVersionUID = 1L;

    NotPossibleHereException(String message) {
        super(message);
    }

    NotPossibleHereException(String message, Throwable cause) {
        super(message, cause);
    }
}
