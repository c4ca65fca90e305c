// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.lock;

import io.camelredlock.springboot.OncePerTick;
import io.camelredlock.springboot.WithLock;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;

/**
 * Finds the other annotations of a method beside which {@link WithLock} does not do what its author means. {@link
 * WithLockScanner} refuses such a method.
 */
final class AnnotationConflicts {

    /** By name, because only an application that is leaving ShedLock has it. */
    private static final String SHEDLOCK = "net.javacrumbs.shedlock.spring.annotation.SchedulerLock";

    private final Method method;
    private final MergedAnnotations annotations;
    private final UnaryOperator<String> settings;

    AnnotationConflicts(Method method, UnaryOperator<String> settings) {
        this.method = method;
        this.annotations = MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY);
        this.settings = settings;
    }

    /** Says what would go wrong, and what to write instead. */
    Optional<String> obstacle() {
        if (hasSecondLock()) {
            return Optional.of("Several of its annotations carry @WithLock, and only one would lock."
                    + " Name all locks in one annotation, as in @WithLock({\"order\", \"stock\"}).");
        }
        if (runsEachTickEverywhere()) {
            return Optional.of("Every member would run each tick of its cron schedule, one after the other."
                    + " To run a tick on one member, write @OncePerTick instead."
                    + " If the members should take turns, say how long each waits, as in timeout = \"30s\".");
        }
        return Optional.empty();
    }

    /** An annotation on an overridden method does not count, because the override replaces it on purpose. */
    private boolean hasSecondLock() {
        int declaration = annotations.get(WithLock.class).getAggregateIndex();
        return annotations.stream(WithLock.class)
                        .filter(lock -> lock.getAggregateIndex() == declaration)
                        .map(MergedAnnotation::synthesize)
                        .distinct()
                        .count()
                > 1;
    }

    /** A {@code timeout} shows that the author has thought of the other members. An interval has no common ticks. */
    private boolean runsEachTickEverywhere() {
        return annotations.get(WithLock.class).getString("timeout").isBlank()
                && !annotations.isPresent(OncePerTick.class)
                && !annotations.isPresent(SHEDLOCK)
                && AnnotatedElementUtils.getMergedRepeatableAnnotations(method, Scheduled.class, Schedules.class)
                        .stream()
                        .map(schedule -> settings.apply(schedule.cron()))
                        .anyMatch(cron -> !cron.isEmpty() && !cron.equals(Scheduled.CRON_DISABLED));
    }
}
