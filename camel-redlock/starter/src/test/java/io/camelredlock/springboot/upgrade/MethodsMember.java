// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.upgrade;

import io.camelredlock.core.Redlock;
import io.camelredlock.springboot.OncePerTick;
import java.time.Duration;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.locks.LockSupport;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.util.ReflectionTestUtils;

/** A member with a method of each kind of schedule, which runs on the previous release too. It prints each run. */
@EnableAutoConfiguration
@EnableScheduling
public class MethodsMember {

    private final Redlock engine;

    MethodsMember(Redlock engine) {
        this.engine = engine;
    }

    public static void main(String[] arguments) {
        new SpringApplicationBuilder(MethodsMember.class)
                .web(WebApplicationType.NONE)
                .properties("spring.task.scheduling.pool.size=4", "logging.level.root=warn")
                .run(arguments);
        System.out.println(
                "up " + OncePerTick.class.getProtectionDomain().getCodeSource().getLocation());
    }

    @Scheduled(cron = "* * * * * *")
    @OncePerTick(value = "cron", catchUp = "1h")
    void cron() {
        work("cron");
    }

    @Scheduled(fixedRate = 700)
    @OncePerTick("rate")
    void rate() {
        work("rate");
    }

    @Scheduled(fixedDelay = 300)
    @OncePerTick("delay")
    void delay() {
        work("delay");
    }

    @Scheduled(cron = "${night}", zone = "UTC")
    @OncePerTick(value = "night", catchUp = "6h")
    void night() {
        work("night");
    }

    /** Uses reflection, because the type {@code Marks} is in another package in the previous release. */
    private long lastFinishedTick(String job) {
        Object marks = call(engine, "marks", "oncePerTick", Duration.ofDays(8));
        return ((OptionalLong) call(call(marks, "timeout", Duration.ofMinutes(1)), "read", job)).orElse(-1);
    }

    private static Object call(Object target, String method, Object... arguments) {
        return Objects.requireNonNull(ReflectionTestUtils.invokeMethod(target, method, arguments));
    }

    /** Two runs of one tick would find the same tick finished before them. */
    private void work(String job) {
        long began = System.nanoTime();
        long before = lastFinishedTick(job);
        LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
        System.out.println("ran " + job + " " + before + " " + began + " " + System.nanoTime());
    }
}
