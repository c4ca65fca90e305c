// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.recipes.Schedule;
import io.camelredlock.core.recipes.ScheduledJob;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import org.aopalliance.intercept.MethodInterceptor;
import org.apache.camel.CamelContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.config.TaskSchedulerRouter;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * Turns each method with {@link OncePerTick} into a {@link ScheduledJob}. A proxy catches the scheduler's call and returns
 * at once, because Spring has one scheduler thread by default and a member may wait for hours. If the tick falls to this
 * member, the job hands the method back to the scheduler.
 */
final class ScheduledMethods implements BeanPostProcessor, SmartLifecycle, Ordered {

    private static final Logger LOG = LoggerFactory.getLogger(ScheduledMethods.class);

    private final ConfigurableListableBeanFactory beans;
    private final List<Job> jobs = new CopyOnWriteArrayList<>();
    private final TaskSchedulerRouter schedulers = new TaskSchedulerRouter();
    private volatile boolean running;

    ScheduledMethods(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
        schedulers.setBeanFactory(beans);
    }

    /** After the proxies for transactions, so that the lock outlasts the commit, and before Spring schedules the bean. */
    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE - 1;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        Class<?> type = AopProxyUtils.ultimateTargetClass(bean);
        if (!AnnotationUtils.isCandidateClass(type, OncePerTick.class)) {
            return bean;
        }
        Map<String, Job> ofBean = new HashMap<>();
        MethodIntrospector.selectMethods(type, (ReflectionUtils.MethodFilter)
                        method -> AnnotatedElementUtils.hasAnnotation(method, OncePerTick.class))
                .forEach(method -> ofBean.put(method.getName(), new Job(bean, method)));
        if (ofBean.isEmpty()) {
            return bean;
        }
        jobs.addAll(ofBean.values());
        if (running) {
            ofBean.values().forEach(Job::started);
        }
        ProxyFactory proxy = new ProxyFactory(bean);
        proxy.setProxyTargetClass(true);
        proxy.addAdvice((MethodInterceptor) call -> {
            Job job = ofBean.get(call.getMethod().getName());
            if (job == null || call.getArguments().length > 0 || !isCalledByScheduler()) {
                return call.proceed();
            }
            job.fire();
            return null;
        });
        return proxy.getProxy(type.getClassLoader());
    }

    /** Spring tells a method nothing of its caller, and a call by hand must not be taken for last night's tick. */
    private static boolean isCalledByScheduler() {
        return StackWalker.getInstance()
                .walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                        .filter(name -> !name.startsWith(ScheduledMethods.class.getName())
                                && !name.startsWith("org.springframework.aop.")
                                && !name.contains("$$SpringCGLIB")
                                && !name.contains(".$Proxy"))
                        .findFirst())
                .filter(ScheduledMethodRunnable.class.getName()::equals)
                .isPresent();
    }

    @Override
    public void start() {
        running = true;
        // The name of that bean differs between Spring 6 and 7.
        if (beans.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, false, false).length > 0) {
            jobs.forEach(Job::started);
        }
    }

    /** This has the highest phase, so the jobs report the stop before Spring waits for running methods. */
    @Override
    public void stop() {
        running = false;
        jobs.forEach(Job::stop);
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    private String resolve(String text) {
        return Objects.requireNonNullElse(beans.resolveEmbeddedValue(text), "");
    }

    private static Duration catchUpOf(String job, String text) {
        Duration age = DurationStyle.detectAndParse(text);
        if (!age.isZero() && text.matches("\\+?\\d+M?")) {
            LOG.warn(
                    "catchUp={} of the job {} means {} ms, because {}. Write a unit such as 30m, 6h or 2d",
                    text,
                    job,
                    age.toMillis(),
                    text.endsWith("M") ? "M stands for minutes" : "it has no unit");
        }
        return age;
    }

    /** Null if the method is switched off. */
    private @Nullable Schedule scheduleOf(Scheduled when) {
        String cron = resolve(when.cron());
        if (cron.equals(Scheduled.CRON_DISABLED)) {
            return null;
        }
        if (!cron.isEmpty()) {
            CronExpression expression = CronExpression.parse(cron);
            String zone = resolve(when.zone());
            ZoneId id = zone.isEmpty()
                    ? ZoneId.systemDefault()
                    : StringUtils.parseTimeZoneString(zone).toZoneId();
            return Schedule.of(after -> {
                ZonedDateTime next = expression.next(after.atZone(id));
                return next == null ? null : next.toInstant();
            });
        }
        String text = resolve(when.fixedRateString() + when.fixedDelayString());
        return Schedule.every(
                text.isEmpty()
                        ? Duration.of(
                                Math.max(when.fixedRate(), when.fixedDelay()),
                                when.timeUnit().toChronoUnit())
                        : DurationStyle.detectAndParse(text, when.timeUnit().toChronoUnit()));
    }

    /** One method. */
    private final class Job {

        private final String name;
        private final Duration catchUp;
        private final @Nullable Schedule schedule;
        private final ScheduledMethodRunnable work;
        private final boolean isInterval;
        private @Nullable ScheduledJob job;
        private Instant previous = Instant.EPOCH;

        Job(Object bean, Method method) {
            OncePerTick once =
                    Objects.requireNonNull(AnnotatedElementUtils.findMergedAnnotation(method, OncePerTick.class));
            Scheduled when = AnnotatedElementUtils.findMergedAnnotation(method, Scheduled.class);
            if (when == null
                    || method.getReturnType() != void.class
                    || (method.getModifiers() & (Modifier.PRIVATE | Modifier.FINAL | Modifier.STATIC)) != 0
                    || AnnotatedElementUtils.hasAnnotation(method, Async.class)
                    || AnnotatedElementUtils.hasAnnotation(method.getDeclaringClass(), Async.class)) {
                throw new IllegalArgumentException(
                        "@OncePerTick needs a void method with exactly one @Scheduled that is"
                                + " neither private, final, static nor @Async, but is on " + method);
            }
            name = resolve(once.value());
            catchUp = catchUpOf(name, resolve(once.catchUp()));
            schedule = scheduleOf(when);
            isInterval = resolve(when.cron()).isEmpty();
            work = new ScheduledMethodRunnable(bean, AopUtils.selectInvocableMethod(method, bean.getClass()));
        }

        synchronized @Nullable ScheduledJob started() {
            if (job == null && schedule != null && running) {
                Redlock redlock = beans.getBean(Redlock.class);
                ScheduledJob created = new ScheduledJob(redlock, name, schedule).catchUp(catchUp);
                new RedlockAdmin(beans.getBean(CamelContext.class), null, "the starter").register(redlock, created);
                created.watch(tick -> {
                    created.run(tick, threads(), run -> work.run());
                    return true;
                });
                job = created;
            }
            return job;
        }

        void fire() {
            ScheduledJob started = started();
            if (started != null && schedule != null) {
                Instant now = Instant.ofEpochMilli(
                        beans.getBean(Redlock.class).ticker().wallMillis());
                started.run(tickAt(schedule.scheduledTime(now), schedule), threads(), run -> work.run());
            }
        }

        /** A method with a fixed rate that fires late and then on time hits one interval twice. It then takes the next. */
        private synchronized Instant tickAt(Instant time, Schedule firings) {
            previous = !isInterval || time.isAfter(previous)
                    ? time
                    : firings.next(time).orElse(time);
            return previous;
        }

        @SuppressWarnings("FutureReturnValueIgnored") // the job logs what its work throws
        private Executor threads() {
            return task -> schedulers.schedule(task, Instant.EPOCH);
        }

        synchronized void stop() {
            if (job != null) {
                job.close();
                job = null;
            }
        }
    }
}
