// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.internal.support.engine.FeatureCounters;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Ticks whose mark or whose run comes late. */
@Tag("slow")
final class LateTicksIT extends TwoTickingContexts {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    @Test
    void aTickThatEndsOnAFullRedisIsNotRepeated(RedisNodes nodes) throws Exception {
        startBoth(r -> r.from("direct:tick")
                .to(step)
                .process(shortWork())
                .process(exchange -> nodes.get(0).command("CONFIG", "SET", "maxmemory", "1")));
        assertThat(ended(fire(first, 1_000)).getException()).isNull();
        assertThat(count(first, FeatureCounters.Event.MARK_UNWRITTEN)).isOne();

        nodes.get(0).command("CONFIG", "SET", "maxmemory", "0");
        ended(fire(second, 1_000));

        assertThat(work.entries()).containsExactly("1000");
    }

    @Test
    @Tag("camel-contract")
    void aTickThatSpringsCronSkipsDuringASlowRunRunsLate() throws Exception {
        List<Long> ticks = new CopyOnWriteArrayList<>();
        first.start(TestRoutes.of(r -> r.from("scheduler:slow?scheduler=spring&scheduler.cron=0/2+*+*+*+*+?")
                .to(step)
                .process(exchange -> {
                    long tick = exchange.getMessage().getHeader(RedlockConstants.TICK, Long.class);
                    if (ticks.isEmpty()) {
                        long end =
                                soon().until(System::currentTimeMillis, now -> now > tick + 2_000 && now % 2_000 < 500);
                        ticks.add(end / 2_000 * 2_000);
                    } else {
                        ticks.add(tick);
                    }
                })));

        soon().until(() -> ticks.size() > 1);

        assertThat(ticks.get(1))
                .as("the tick that was due when the slow run ended")
                .isEqualTo(ticks.get(0));
    }
}
