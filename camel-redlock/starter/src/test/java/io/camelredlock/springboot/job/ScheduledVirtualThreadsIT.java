// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.job;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The twins of {@link ScheduledTwinsIT} on Spring Boot's virtual threads. */
@Tag("slow")
@Tag("scenario")
@Tag("alone")
final class ScheduledVirtualThreadsIT {

    @Test
    void theAnnotationChangesNothingElse() throws Exception {
        ScheduledTwins.compare(
                ScheduledTwins.twins(),
                new ScheduledTwins.Setup(
                        "virtual threads",
                        "scheduling- VirtualThread",
                        List.of(ScheduledTwins.Methods.class),
                        "spring.threads.virtual.enabled=true",
                        // Without these two, a stop waits only for the twin with the annotation.
                        "spring.task.scheduling.shutdown.await-termination=true",
                        "spring.task.scheduling.shutdown.await-termination-period=1m",
                        ScheduledTwins.WAITS));
    }
}
