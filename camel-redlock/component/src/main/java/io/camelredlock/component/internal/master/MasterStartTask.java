// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.master;

import io.camelredlock.component.internal.camel.PrivateFields;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import org.apache.camel.CamelContext;
import org.apache.camel.support.PluginHelper;
import org.apache.camel.support.task.BackgroundTask;
import org.apache.camel.support.task.TaskManagerRegistry;
import org.apache.camel.support.task.budget.TimeBudget;

/**
 * The task in which camel-master starts a consumer, as {@link MasterConsumerStarter} needs to see and end it. Before
 * Camel 4.22.1 the task never reports success. Left alone, it then stays in Camel's registry and repeats until its
 * budget is used up, and Camel logs a warning.
 */
record MasterStartTask(BackgroundTask task) {

    static boolean isReadable() {
        return PrivateFields.declares(BackgroundTask.class, "service", ScheduledExecutorService.class)
                && PrivateFields.declares(BackgroundTask.class, "budget", TimeBudget.class)
                && PrivateFields.declares(BackgroundTask.class, "latch", CountDownLatch.class);
    }

    /**
     * Removes the task that has just run on this executor; it registers again at its next run. Empty if the task has
     * ended by itself.
     */
    @SuppressWarnings("ReferenceEquality")
    static Optional<MasterStartTask> takeFromRegistry(CamelContext context, ScheduledExecutorService executor) {
        TaskManagerRegistry registry = PluginHelper.getTaskManagerRegistry(context.getCamelContextExtension());
        if (registry == null) {
            return Optional.empty();
        }
        Optional<BackgroundTask> found = registry.getTasks().stream()
                .filter(BackgroundTask.class::isInstance)
                .map(BackgroundTask.class::cast)
                .filter(task -> PrivateFields.read(task, "service", ScheduledExecutorService.class) == executor)
                .findFirst();
        found.ifPresent(registry::removeTask);
        return found.map(MasterStartTask::new);
    }

    boolean hasFailed() {
        return task.getException() != null;
    }

    boolean hasAttemptsLeft() {
        return PrivateFields.read(task, "budget", TimeBudget.class) instanceof TimeBudget budget
                && budget.canContinue();
    }

    /**
     * Tells camel-master that the task has ended. In Camel 4.14 it waits up to 5 s for that, and cannot stop the route
     * meanwhile.
     */
    void end() {
        if (PrivateFields.read(task, "latch", CountDownLatch.class) instanceof CountDownLatch ended) {
            ended.countDown();
        }
    }
}
