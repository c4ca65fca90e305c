// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import io.camelredlock.springboot.internal.job.OncePerTickPostProcessor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;

/**
 * Lets a stop wait for the running methods with {@link OncePerTick}, whichever scheduler runs them. The scheduler for
 * virtual threads reports its stop while its methods still run, and another member would then repeat their ticks.
 */
final class JobsEndFirst implements SmartLifecycle {

    private final ObjectProvider<OncePerTickPostProcessor> jobs;
    private final ObjectProvider<SchedulersStopFirst> schedulers;
    private volatile boolean running;

    /** Spring would stop this bean before the jobs if it depended on their bean. */
    JobsEndFirst(ObjectProvider<OncePerTickPostProcessor> jobs, ObjectProvider<SchedulersStopFirst> schedulers) {
        this.jobs = jobs;
        this.schedulers = schedulers;
    }

    @Override
    public void start() {
        running = true;
    }

    @Override
    public void stop() {
        running = false;
    }

    /** Spring waits for the callback, at most for {@code spring.lifecycle.timeout-per-shutdown-phase}. */
    @Override
    public void stop(Runnable callback) {
        stop();
        jobs.getObject().afterRuns(callback);
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** The phase in which the schedulers stop, so that a hung job costs the time-out only once. */
    @Override
    public int getPhase() {
        SchedulersStopFirst early = schedulers.getIfAvailable();
        return early == null ? ExecutorConfigurationSupport.DEFAULT_PHASE : early.getPhase();
    }
}
