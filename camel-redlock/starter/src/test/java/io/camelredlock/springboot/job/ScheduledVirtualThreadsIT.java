// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.job;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The twins of {@link ScheduledTwinsIT} on Spring Boot's virtual threads. */
@Tag("slow")
@Tag("scenario")
@Tag("virtual-threads")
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
                        ScheduledTwins.WAITS));
    }
}
