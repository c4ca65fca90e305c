// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual.shop;

import io.camelredlock.core.Redlock;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
class NightlyReport {

    private final AtomicInteger written = new AtomicInteger();
    private final Redlock redlock;

    NightlyReport(Redlock redlock) {
        this.redlock = redlock;
    }

    @Scheduled(cron = "0 0 4 * * *")
    void run() throws Exception {
        redlock.tryUse(redlock.request("report").timeout(Duration.ZERO), (lease, signal) -> write());
    }

    int written() {
        return written.get();
    }

    private int write() {
        return written.incrementAndGet();
    }
}
