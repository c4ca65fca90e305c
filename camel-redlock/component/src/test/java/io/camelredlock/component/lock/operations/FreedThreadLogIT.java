// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.OneLockContext;
import io.camelredlock.component.internal.support.options.CapturedLog;
import io.camelredlock.core.Lease;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A route says once that a lock step has freed its thread, unless the user has asked for that. */
@Isolated("reads the log")
@Tag("thorough")
final class FreedThreadLogIT extends OneLockContext {

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    @ParameterizedTest
    @CsvSource({"'', 1", "?synchronous=false, 0"})
    void theFirstChangeOfThreadSaysWhatToSet(String option, int lines) throws Exception {
        startRoutes(r -> r.from("seda:work?size=10")
                .routeId("work")
                .process(any -> workMayEnd.await())
                .to("redlock:orders" + option));
        Lease theirs = locks.heldByOther("orders");
        IntStream.range(0, 10).forEach(order -> locks.template().sendBody("seda:work?size=10", order));

        workMayEnd.countDown();

        await().until(() -> locks.context.getInflightRepository().size() >= 4);
        theirs.release();
        assertThat(log.text().lines().filter(line -> line.contains("has freed its thread")))
                .hasSize(lines)
                .allSatisfy(line -> assertThat(line).contains("WARN", "'work'", "blockWhenFull", "synchronous=false"));
    }
}
