// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs each tick of a {@code @Scheduled} method on one member, and repeats a run that was cut off. The method must
 * return void, and be neither private, final nor {@code @Async}.
 *
 * <p>A call from another bean is no tick, but waits for the job's lock as with {@link WithLock}. During the
 * application's start and stop it takes no lock, unless a tick makes it.
 *
 * <p>The method stays on its scheduler, and may have several cron schedules. {@link CurrentTick} tells it about its
 * run. A method that returns is done, even if an outage has ended its lock, unless {@code CurrentTick} has told it so
 * or a lock call on its thread has failed.
 *
 * <p>One member writes this report each night. The application also needs {@code @EnableScheduling}.
 *
 * <!-- from: .ci/applications/first-steps/src/main/java/application/Report.java -->
 * <pre>
 * &#64;Scheduled(cron = "${sales.cron:0 0 4 * * *}", zone = "Europe/Berlin")
 * &#64;OncePerTick("sales")
 * public void write() {
 *     System.out.println("Writing the sales report of " + CurrentTick.get().time());
 * }
 * </pre>
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface OncePerTick {

    /**
     * The name of the job and of its lock, the same on all members. It may have properties as <code>${…}</code>, but no
     * <code>#{…}</code>.
     */
    String value();

    /** The age, such as {@code 6h}, up to which a member runs the latest tick that all have missed. Off by default. */
    String catchUp() default "0";

    /**
     * The time, such as {@code 30m}, after which a run loses its lock, so that a hung run does not block the job. The
     * method is not interrupted, so another run may begin beside it. There is no limit by default.
     */
    String maxHold() default "";

    /**
     * Whether a member repeats a run that a crash, a stop or a lost lock has cut off. Set it to false for work that
     * must rather stay unfinished than run twice. Such a tick counts as failed, and an operator can run it again.
     */
    boolean repeat() default true;

    /** Appends a hyphen and the name of the bean to the name, for a class with several beans. */
    boolean perBean() default false;
}
