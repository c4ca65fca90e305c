// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Verb;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A fault of a {@link ModelServer} that all its clients meet alike, including those that connect meanwhile. */
public final class ModelOutage {

    /** During the outage, the server treats a command in one of these ways. */
    public enum Kind {
        /** It executes the command when the outage is over. */
        HANGS,
        /** It fails the command, as while it is down or loading. */
        IS_DOWN,
        /** It fails the command if that would write, as with a full disk. */
        REFUSES_WRITES
    }

    private final List<Runnable> deferred = new ArrayList<>();
    private @Nullable Kind kind;

    public void begin(Kind value) {
        kind = value;
    }

    public void end() {
        kind = null;
        while (!deferred.isEmpty()) {
            deferred.remove(0).run();
        }
    }

    public boolean isOn() {
        return kind != null;
    }

    boolean hangs() {
        return kind == Kind.HANGS;
    }

    /** Runs the step now, or at the end of the outage. */
    void whenOver(Runnable step) {
        if (isOn()) {
            deferred.add(step);
        } else {
            step.run();
        }
    }

    /** Whether the server fails the command, or without one a periodic check. */
    boolean refuses(@Nullable Command command, ModelServer server) {
        return kind == Kind.IS_DOWN || (kind == Kind.REFUSES_WRITES && command != null && writes(command, server));
    }

    /** An attempt on a taken lock writes nothing, so its member learns of the outage only when that key has expired. */
    private static boolean writes(Command command, ModelServer server) {
        return command.verb() == Verb.ACQUIRE
                ? command.resources().stream().noneMatch(server::isHeld)
                : command.verb() != Verb.INSPECT && command.verb() != Verb.VERIFY;
    }
}
