// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.Resource;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Outcome;
import io.camelredlock.core.spi.Verb;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The notifications of one server. A release names the number of waiters, and a crowd also hears of the next grant. */
final class ModelChannels {

    private static final int CROWD = 3;

    private final List<ModelNode> links;
    private final Set<Resource> crowded = new HashSet<>();

    ModelChannels(List<ModelNode> links) {
        this.links = links;
    }

    void publish(Command command, ModelScript script, Answer answer) {
        boolean isSimple = command.resources().size() == 1 && command.tokens().size() == 1;
        if (command.verb() != Verb.UNDO) {
            script.released().forEach(resource -> released(resource, isSimple && command.verb() == Verb.RELEASE));
        }
        if (script.changesMembers()) {
            released(Resource.MEMBERS, false);
        }
        if (isSimple && command.verb() == Verb.ACQUIRE && answer.outcome() == Outcome.GRANTED) {
            taken(command.resources().get(0), command);
        }
    }

    private void released(Resource resource, boolean countsWaiters) {
        List<ModelNode> waiters = subscribers(resource);
        crowded.remove(resource);
        if (countsWaiters && waiters.size() >= CROWD) {
            crowded.add(resource);
        }
        for (ModelNode link : waiters) {
            link.hear(
                    countsWaiters
                            ? to -> to.released(link, resource, waiters.size())
                            : to -> to.released(link, resource));
        }
    }

    private void taken(Resource resource, Command command) {
        if (!crowded.isEmpty() && crowded.contains(resource)) {
            Answer.Present grant = new Answer.Present(command.member(), command.ttlMillis(), "");
            subscribers(resource).forEach(link -> link.hear(to -> to.taken(link, resource, grant)));
        }
    }

    List<ModelNode> subscribers(Resource resource) {
        List<ModelNode> subscribers = new ArrayList<>(links);
        subscribers.removeIf(link -> !link.watches(resource));
        return subscribers;
    }
}
