// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.spi;

import io.camelredlock.core.Resource;
import java.util.List;

/**
 * One message to one node. A node that reports that it cannot deliver a command never sends it later, except for a
 * release.
 *
 * @param verb the operation
 * @param resources the resources, sorted and distinct; for {@link Verb#STAND}, a group or else none
 * @param tokens the owner's token; for a release, all tokens sent to this node. For {@link Verb#FORCE}, the {@link
 *     Answer.Present#grant} of each grant to remove, or none to remove any
 * @param ttlMillis how long the node keeps the keys; for a release, how long they could still live
 * @param fences one number per resource: the proposal for {@link Verb#ACQUIRE}, {@link Verb#ADOPT} and {@link
 *     Verb#MINT}, the minimum for {@link Verb#EXTEND} and {@link Verb#HEAL}. For {@link Verb#MARK}, see
 *     {@link MarkAction}. Otherwise empty
 * @param member the sender's member id, which others see as the holder
 */
public record Command(
        Verb verb, List<Resource> resources, List<Token> tokens, long ttlMillis, List<Long> fences, String member) {

    public Command {
        resources = List.copyOf(resources);
        tokens = List.copyOf(tokens);
        fences = List.copyOf(fences);
    }
}
