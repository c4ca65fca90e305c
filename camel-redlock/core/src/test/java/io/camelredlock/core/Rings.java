// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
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

/**
 * Lets classes depend on each other, directly or through others, only within one package. Two files may always do so
 * through their public API alone, as a type and its builder or listener must.
 */
final class Rings extends ArchCondition<JavaClass> {

    private final Map<String, Set<String>> uses = new HashMap<>();
    private final Set<String> api = new HashSet<>();
    private final Map<String, Set<String>> reachable = new HashMap<>();

    Rings() {
        super("form no ring");
    }

    @Override
    public void init(Collection<JavaClass> all) {
        for (JavaClass type : all) {
            Set<String> used = uses.computeIfAbsent(unit(type), unit -> new HashSet<>());
            type.getDirectDependenciesFromSelf().forEach(use -> used.add(unit(use.getTargetClass())));
            if (isApi(type)) {
                api.add(type.getName());
            }
        }
    }

    @Override
    public void check(JavaClass type, ConditionEvents events) {
        String unit = unit(type);
        List<String> ring = reachedFrom(unit).stream()
                .filter(other -> reachedFrom(other).contains(unit))
                .toList();
        long files = ring.stream()
                .map(name -> name.replaceAll("\\$.*", ""))
                .distinct()
                .count();
        long packages = ring.stream()
                .map(name -> name.substring(0, name.lastIndexOf('.')))
                .distinct()
                .count();
        boolean isAllowed = packages <= 1 || (files == 2 && api.containsAll(ring));
        if (!isAllowed && ring.get(0).equals(type.getName())) {
            events.add(SimpleConditionEvent.violated(type, "These classes form a ring: " + ring));
        }
    }

    private Set<String> reachedFrom(String unit) {
        return reachable.computeIfAbsent(unit, this::search);
    }

    private Set<String> search(String unit) {
        Set<String> reached = new TreeSet<>();
        Deque<String> open = new ArrayDeque<>(List.of(unit));
        while (!open.isEmpty()) {
            uses.getOrDefault(open.pop(), Set.of()).stream()
                    .filter(used -> uses.containsKey(used) && reached.add(used))
                    .forEach(open::push);
        }
        return reached;
    }

    /** A nested class counts as part of its outer class, unless users name it. */
    private static String unit(JavaClass type) {
        JavaClass base = type.getBaseComponentType();
        return isApi(base)
                ? base.getName()
                : base.getEnclosingClass().map(Rings::unit).orElse(base.getName());
    }

    private static boolean isApi(JavaClass type) {
        return type.getModifiers().contains(JavaModifier.PUBLIC)
                && !type.getPackageName().contains(".internal")
                && type.getEnclosingClass().map(Rings::isApi).orElse(true);
    }
}
