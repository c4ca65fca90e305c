// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.events;

import io.camelredlock.component.RedlockEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Who leads a namespace and who its members are, at one moment. {@link RedlockConsumer} compares two snapshots, and
 * sends their differences as events into a route from {@code redlock:}.
 *
 * @param local the id of this member
 * @param fencingToken the token of this member's leadership
 * @param others the ids of the other members
 */
public record NamespaceSnapshot(
        String local, boolean leads, Optional<String> leader, OptionalLong fencingToken, Set<String> others) {

    /** One event for a consumer. */
    record Change(RedlockEvent event, Optional<String> member) {}

    static NamespaceSnapshot unknown(String local) {
        return new NamespaceSnapshot(local, false, Optional.empty(), OptionalLong.empty(), Set.of());
    }

    /** Returns the events that describe this state to a new consumer. */
    List<Change> all() {
        List<Change> all = new ArrayList<>();
        all.add(new Change(RedlockEvent.memberJoined, Optional.of(local)));
        all.addAll(unknown(local).changesTo(this));
        return all;
    }

    /** Returns the events that lead to the next state, endings before beginnings. */
    List<Change> changesTo(NamespaceSnapshot next) {
        boolean sameTerm = leads == next.leads && fencingToken.equals(next.fencingToken);
        return Stream.of(
                        when(leads && !sameTerm, RedlockEvent.lost, Optional.of(local)),
                        when(!leader.equals(next.leader), RedlockEvent.leaderChanged, next.leader),
                        when(next.leads && !sameTerm, RedlockEvent.gained, Optional.of(local)),
                        missing(next.others, others, RedlockEvent.memberLeft),
                        missing(others, next.others, RedlockEvent.memberJoined))
                .flatMap(changes -> changes)
                .toList();
    }

    private static Stream<Change> when(boolean happened, RedlockEvent event, Optional<String> member) {
        return happened ? Stream.of(new Change(event, member)) : Stream.empty();
    }

    private static Stream<Change> missing(Set<String> here, Set<String> there, RedlockEvent event) {
        return there.stream()
                .filter(member -> !here.contains(member))
                .sorted()
                .map(member -> new Change(event, Optional.of(member)));
    }
}
