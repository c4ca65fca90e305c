// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import io.camelredlock.core.Resource;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Command;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * Sorts the commands of one write into as few script calls as the order of each lock allows (S-C1), because each call
 * costs Redis time beyond that of its commands.
 */
public final class ScriptCallGrouping {

    /** A node serves no other client while a script runs; this many commands take it less than a millisecond. */
    static final int LARGEST = 100;

    private ScriptCallGrouping() {}

    /** Each item joins the first group that it can share and that follows all earlier commands for its resources. */
    public static <T> List<List<T>> of(List<T> items, Function<T, Call> callOf, BiPredicate<Call, Call> canShare) {
        if (items.size() == 1) {
            return List.of(items);
        }
        List<List<T>> groups = new ArrayList<>();
        Map<Resource, Integer> lastGroups = new HashMap<>(2 * items.size());
        for (T item : items) {
            Call call = callOf.apply(item);
            Command command = call.command();
            int at = 0;
            for (Resource resource : command.resources()) {
                at = Math.max(at, lastGroups.getOrDefault(resource, -1) + 1);
            }
            for (; at < groups.size(); at++) {
                List<T> group = groups.get(at);
                if (group.size() < LARGEST && canShare.test(callOf.apply(group.getFirst()), call)) {
                    break;
                }
            }
            if (at == groups.size()) {
                groups.add(new ArrayList<>());
            }
            groups.get(at).add(item);
            for (Resource resource : command.resources()) {
                lastGroups.put(resource, at);
            }
        }
        return Collections.unmodifiableList(groups);
    }
}
