// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.camelredlock.component.fixture.DeadNodes;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import io.camelredlock.component.internal.support.routes.RouteOutlines;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class CostOfPathsTest {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** Allocated bytes stand for the work, because load does not change them. */
    @Test
    void jobsThatShareALongChainCostInProportionToTheRoutes() throws Exception {
        allocated(2); // loads the classes

        assertThat((double) allocated(120) / allocated(15)).isBetween(4.0, 10.0);
    }

    /** A {@code toD} starts no job, whose own search of the routes would do a part of the work. */
    private static long allocated(int jobs) throws Exception {
        try (TestMember member = TestMember.of(DeadNodes.dead(1), "a")) {
            member.context.setAutoStartup(false);
            member.addService()
                    .route(TestRoutes.of(r -> {
                        for (int i = 0; i < jobs; i++) {
                            r.from("timer:" + i)
                                    .to("direct:0")
                                    .toD("redlock:job" + i + "?operation=oncePerTick")
                                    .to("direct:0");
                            r.from("direct:" + i).filter(r.body()).to("direct:" + (i + 1));
                        }
                    }))
                    .start();
            List<RouteOutline> outlines = member.context.getRoutes().stream()
                    .map(route -> RouteOutlines.of(member.context).find(route).orElseThrow())
                    .toList();
            long before = THREADS.getCurrentThreadAllocatedBytes();
            outlines.forEach(outline -> PathToTickStep.from(outline, new HashMap<>()));
            return THREADS.getCurrentThreadAllocatedBytes() - before;
        }
    }
}
