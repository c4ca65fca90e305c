// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Redlock;
import io.camelredlock.springboot.CurrentLock;
import io.camelredlock.springboot.CurrentTick;
import io.camelredlock.springboot.OncePerTick;
import io.camelredlock.springboot.WithLock;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

/** An application's test that mocks the engine beside a job. */
@Tag("slow")
@SpringBootTest(
        classes = {JobMembers.Application.class, MockedEngineIT.Report.class},
        webEnvironment = SpringBootTest.WebEnvironment.NONE,
        properties = "camel.cluster.redlock.nodes=embedded")
@DirtiesContext
final class MockedEngineIT {

    @MockitoBean
    Redlock redlock;

    static class Report {
        private final List<Object> written = new CopyOnWriteArrayList<>();

        @Scheduled(fixedRate = 50)
        @OncePerTick("sales")
        void write() {
            CurrentTick.assertLocked();
            CurrentTick tick = CurrentTick.get();
            written.addAll(List.of(tick.job(), tick.time(), tick.fencingToken(), tick.isLost()));
        }

        @WithLock("sales-#{#region}")
        boolean isLost(String region) {
            return CurrentLock.get().isLost();
        }

        List<Object> written() {
            return written;
        }
    }

    @Test
    void anAnnotatedMethodRunsAsIfItHadItsLock(@Autowired Report report) {
        assertThat(report.isLost("north")).isFalse();
    }

    @Test
    void theSchedulerSkipsTheJobAndTheTestSuppliesATick(@Autowired Report report, @Autowired MeterRegistry meters) {
        JobMembers.soon().until(() -> JobMembers.count(meters, JobMembers.SKIPPED) > 1);

        CurrentTick.runAs("sales", Instant.EPOCH, 7, report::write);

        assertThat(report.written()).containsExactly("sales", Instant.EPOCH, 7L, false);
        assertThatThrownBy(report::write).hasMessageContaining("CurrentTick.runAs");
    }
}
