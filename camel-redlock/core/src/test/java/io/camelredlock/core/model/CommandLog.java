// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.Resource;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Outcome;
import io.camelredlock.core.spi.Token;
import io.camelredlock.core.spi.Verb;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Counts the commands of one {@link ModelServer}, and notes the grants that nobody released. */
final class CommandLog {

    private final Map<Verb, long[]> counts = new EnumMap<>(Verb.class);
    private final Map<Resource, Key> keys = new HashMap<>();
    private List<Token> minted = List.of();
    private long heals;
    private long reclaims;
    private long waits;

    /**
     * What the commands did to one key. It does not rely on the meta hash, so that it can check what the scripts record
     * there.
     */
    private static final class Key {
        private boolean exists;
        private boolean endedUnreleased;
    }

    void before(Command command, ModelServer server) {
        counts.computeIfAbsent(command.verb(), first -> new long[1])[0]++;
        for (Resource resource : command.resources()) {
            Key key = keys.computeIfAbsent(resource, first -> new Key());
            key.endedUnreleased |= key.exists && !server.isHeld(resource);
        }
    }

    void after(Command command, Answer answer, ModelServer server) {
        for (Resource resource : command.resources()) {
            Key key = keys.computeIfAbsent(resource, first -> new Key());
            key.exists = server.isHeld(resource);
            key.endedUnreleased |= command.verb() == Verb.FORCE
                    && !server.forcedToken(resource).isEmpty();
        }
        boolean agreed = answer.outcome() == Outcome.OK || answer.outcome() == Outcome.GRANTED;
        if (agreed && command.verb() == Verb.HEAL) {
            heals++;
        }
        if (agreed && command.verb() == Verb.RECLAIM) {
            reclaims++;
        }
        if (agreed && command.verb() == Verb.MINT && !minted.equals(command.tokens())) {
            waits++;
            minted = command.tokens();
        }
    }

    Set<Resource> resources() {
        return keys.keySet();
    }

    boolean endedUnreleased(Resource resource) {
        Key key = keys.get(resource);
        return key != null && key.endedUnreleased;
    }

    long count(Verb verb) {
        return counts.getOrDefault(verb, new long[1])[0];
    }

    long heals() {
        return heals;
    }

    long reclaims() {
        return reclaims;
    }

    long waits() {
        return waits;
    }
}
