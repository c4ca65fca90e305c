// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.drain;

/** The reasons for the orderly end of a term, with their words for the log. */
public enum DrainReason {
    MOVE("for balance"),
    RESIGN("because this member resigned"),
    DISABLE("because the namespace was disabled"),
    PAUSE("because an operator paused the namespace"),
    SUSPEND("because the context was suspended"),
    UNUSED("because its view was stopped"),
    STOP("because the context stops");

    public final String text;

    DrainReason(String text) {
        this.text = text;
    }
}
