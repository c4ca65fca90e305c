// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Limits how many source files may depend on each other, directly or through others. */
final class SmallRings extends ArchCondition<JavaClass> {

    private final int largest;
    private final Map<String, Set<String>> uses = new HashMap<>();
    private final Map<String, Set<String>> reachable = new HashMap<>();

    SmallRings(int largest) {
        super("form no ring of more than " + largest + " files");
        this.largest = largest;
    }

    @Override
    public void init(Collection<JavaClass> all) {
        for (JavaClass type : all) {
            Set<String> used = uses.computeIfAbsent(file(type), file -> new HashSet<>());
            type.getDirectDependenciesFromSelf().forEach(use -> used.add(file(use.getTargetClass())));
        }
    }

    @Override
    public void check(JavaClass type, ConditionEvents events) {
        String file = file(type);
        List<String> ring = reachedFrom(file).stream()
                .filter(other -> reachedFrom(other).contains(file))
                .toList();
        if (ring.size() > largest && ring.get(0).equals(type.getName())) {
            events.add(SimpleConditionEvent.violated(type, "These files form a ring: " + ring));
        }
    }

    private Set<String> reachedFrom(String file) {
        return reachable.computeIfAbsent(file, this::search);
    }

    private Set<String> search(String file) {
        Set<String> reached = new TreeSet<>();
        Deque<String> open = new ArrayDeque<>(List.of(file));
        while (!open.isEmpty()) {
            uses.getOrDefault(open.pop(), Set.of()).stream()
                    .filter(used -> uses.containsKey(used) && reached.add(used))
                    .forEach(open::push);
        }
        return reached;
    }

    private static String file(JavaClass type) {
        return type.getBaseComponentType().getName().replaceAll("\\$.*", "");
    }
}
