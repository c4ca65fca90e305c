// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import io.camelredlock.springboot.internal.job.OncePerTickPostProcessor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;

/** Has no condition: without an engine, a method with {@link OncePerTick} must fail the start, not run everywhere. */
@AutoConfiguration
final class OncePerTickAutoConfiguration {

    @Bean
    static OncePerTickPostProcessor redlockScheduledMethods(ConfigurableListableBeanFactory beans) {
        return new OncePerTickPostProcessor(beans);
    }

    @Bean
    static OncePerTickPostProcessor.AfterSpring redlockScheduledTasks(OncePerTickPostProcessor methods) {
        return new OncePerTickPostProcessor.AfterSpring(methods);
    }

    @Bean
    JobsEndFirst redlockJobsEndFirst(
            ObjectProvider<OncePerTickPostProcessor> methods, ObjectProvider<SchedulersStopFirst> schedulers) {
        return new JobsEndFirst(methods, schedulers);
    }
}
