// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import org.apache.camel.builder.RouteBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** If all members have the same schedule, one of them handles each tick. */
@Tag("camel-contract")
@Tag("slow")
final class OncePerTickIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(3);

    private final Journal work = new Journal();

    private RouteBuilder everyFiveSeconds() {
        return new RouteBuilder() {
            @Override
            public void configure() {
                from("quartz:tick?cron=0/5+*+*+*+*+?")
                        .to("redlock:tick?operation=tryAcquire&failIfNotAcquired=false&minHold=4s")
                        .filter(header(RedlockConstants.ACQUIRED))
                        .process(exchange ->
                                work.write(exchange.getMessage().getHeader("scheduledFireTime", String.class)));
            }
        };
    }

    @Test
    void oneMemberDoesTheWorkOfEachTick(RedisNodes nodes) throws Exception {
        try (LockContext first = new LockContext(nodes);
                LockContext second = new LockContext(nodes)) {
            first.start(everyFiveSeconds());
            second.start(everyFiveSeconds());

            await().until(() -> work.entries().stream().distinct().count() == 3);
        }

        assertThat(work.entries()).doesNotHaveDuplicates();
    }
}
