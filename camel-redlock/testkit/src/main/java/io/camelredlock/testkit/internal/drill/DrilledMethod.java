// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.drill;

import java.lang.reflect.Method;
import java.util.Set;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ReflectionUtils;

/**
 * The method that a drill watches. The starter's tests depend on this kit, so the kit knows the starter's types only by
 * name.
 */
public record DrilledMethod(
        Class<?> bean, String name, int parameters, boolean isJob, boolean repeatsTicks, boolean isLocked) {

    static final String STARTER = "io.camelredlock.springboot.";

    /** Finds the method, and refuses one that no drill can judge. */
    public static DrilledMethod of(Class<?> bean, String name) {
        Set<Method> found = MethodIntrospector.selectMethods(
                bean, (ReflectionUtils.MethodFilter) method -> method.getName().equals(name));
        String label = bean.getSimpleName() + "." + name;
        refuseIf(found.isEmpty(), bean.getName() + " has no method '" + name + "'.");
        refuseIf(found.size() > 1, label + " is overloaded. Give the annotated method a name of its own.");
        Method method = found.iterator().next();
        MergedAnnotations annotations = MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY);
        MergedAnnotation<?> lock = annotations.get(STARTER + "WithLock");
        MergedAnnotation<?> job = annotations.get(STARTER + "OncePerTick");
        boolean isJob = job.isPresent();
        refuseIf(
                !isJob && !lock.isPresent(),
                label + " has neither @OncePerTick nor @WithLock. Name the class and the method that have one.");
        refuseIf(
                lock.isPresent() && lock.getInt("permits") > 1,
                label + " has several permits, so its calls may overlap. The drill can only judge a lock.");
        boolean repeatsTicks = isJob && job.getBoolean("repeat");
        return new DrilledMethod(bean, name, method.getParameterCount(), isJob, repeatsTicks, lock.isPresent());
    }

    private static void refuseIf(boolean isUnfit, String reason) {
        if (isUnfit) {
            throw new IllegalArgumentException(reason);
        }
    }

    boolean is(Method called) {
        return called.getName().equals(name) && called.getParameterCount() == parameters;
    }

    @Override
    public String toString() {
        return bean.getSimpleName() + "." + name;
    }
}
