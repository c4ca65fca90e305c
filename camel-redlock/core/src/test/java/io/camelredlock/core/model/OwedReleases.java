// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.Command;
import java.util.ArrayList;
import java.util.List;

/** Releases that a server may have missed. The next connection sends them first, unless their keys have expired (S-C3). */
final class OwedReleases {

    private record Owed(Command command, long untilNanos) {}

    private final List<Owed> owed = new ArrayList<>();

    void addIfRelease(Command command, long nowNanos) {
        if (command.verb().isRelease()) {
            owed.add(new Owed(command, nowNanos + command.ttlMillis() * 1_000_000));
        }
    }

    void sendTo(ModelServer server, long nowNanos) {
        for (Owed release : owed) {
            if (release.untilNanos() - nowNanos > 0 && !server.isReplica()) {
                server.execute(release.command());
            }
        }
        owed.clear();
    }
}
