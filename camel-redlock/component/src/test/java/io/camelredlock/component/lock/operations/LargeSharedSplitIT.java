// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.OneLockContext;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.apache.camel.Exchange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The parts of a split with shareUnitOfWork collect their locks in one exchange. */
@Tag("thorough")
class LargeSharedSplitIT extends OneLockContext {

    private final String name = "redlock:" + UUID.randomUUID() + "-${body}";
    private final List<Lease> leases = new CopyOnWriteArrayList<>();

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aLatePartAllocatesNoMoreThanAnEarlyOne(int permits) throws Exception {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        List<Long> bytes = new ArrayList<>();
        startRoutes(r -> {
            r.from("direct:in").split(r.body()).shareUnitOfWork().to("direct:part");
            r.from("direct:part")
                    .toD(name + "?synchronous=true&permits=" + permits)
                    .process(part -> bytes.add(threads.getCurrentThreadAllocatedBytes()));
        });

        assertThat(send(IntStream.range(0, 1_000)).getException()).isNull();

        assertThat(bytes.get(999) - bytes.get(899)).isPositive().isLessThan((bytes.get(120) - bytes.get(20)) * 3 / 2);
    }

    @Test
    void aLatePartReentersAndReleasesAnEarlyLock() throws Exception {
        startRoutes(r -> {
            r.from("direct:in")
                    .split(r.body())
                    .shareUnitOfWork()
                    .to("direct:part")
                    .end()
                    .setBody(r.constant(1))
                    .toD(name + "?operation=release");
            r.from("direct:part").toD(name).process(this::noteLease);
        });

        Exchange whole = send(IntStream.range(0, 60).map(part -> part % 30));

        assertThat(whole.getMessage().getHeader(RedlockConstants.RELEASE)).isEqualTo("RELEASED");
        assertThat(leases.subList(30, 60)).isEqualTo(leases.subList(0, 30)).noneMatch(Lease::isValid);
    }

    @Test
    void theLossOfAnEarlyLockFailsALatePart() throws Exception {
        startRoutes(r -> r.from("direct:in")
                .split(r.body())
                .shareUnitOfWork()
                .stopOnException()
                .toD(name)
                .process(this::noteLease)
                .filter(r.body().isEqualTo(30))
                .process(part -> locks.lose(leases.get(0))));

        assertThat(send(IntStream.range(0, 500)).getException(LeaseLostException.class))
                .isNotNull();
        assertThat(leases).hasSizeBetween(31, 499);
    }

    private void noteLease(Exchange part) {
        leases.add(part.getProperty(RedlockConstants.LEASE, Lease.class));
    }

    private Exchange send(IntStream parts) {
        return locks.template()
                .send(
                        "direct:in",
                        whole -> whole.getMessage().setBody(parts.boxed().toList()));
    }
}
