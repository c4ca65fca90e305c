// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.entries;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.OneLockContext;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.ProcessorDefinition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Parallel parts take turns in the lock of their original, and together need much longer than the timeout of each. */
@Tag("slow")
final class AdvancingTurnsIT extends OneLockContext {

    private static final int PARTS = 40;
    private static final Duration WORK = Duration.ofMillis(100);
    private static final Duration TIMEOUT = WORK.multipliedBy(PARTS / 2);
    private static final List<String> PATIENT = List.of("step", "synchronous", "policy", "USE", "LOCK", "METHOD");

    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void stopThreads() {
        threads.shutdownNow();
    }

    @Test
    void onlyTryAcquireTimesOut() throws Exception {
        startRoutes(r -> {
            PATIENT.forEach(way -> addImport(r, way));
            addImport(r, "try");
        });

        Map<String, CompletableFuture<Exchange>> imports =
                PATIENT.stream().collect(Collectors.toMap(way -> way, way -> locks.sendAsync("direct:" + way)));

        assertThat(locks.send("direct:try").getException(LockNotAcquiredException.class))
                .isNotNull();
        assertThat(imports).allSatisfy((way, sent) -> {
            assertThat(sent.join().getException()).as(way).isNull();
            assertThat(locks.journal.count(way)).as(way).isEqualTo(PARTS);
        });
    }

    private void addImport(RouteBuilder r, String way) {
        String step = "redlock:" + way + "?timeout=";
        ProcessorDefinition<?> part = r.from("direct:" + way)
                .to(step + PATIENCE.toMillis())
                .split(r.constant(Collections.nCopies(PARTS, "item")))
                .executorService(threads)
                .shareUnitOfWork();
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource(way);
        policy.setTimeout(TIMEOUT.toMillis());
        String again = step + TIMEOUT.toMillis() + "ms";
        switch (way) {
            case "step" -> part.to(again).process(exchange -> store(way));
            case "synchronous" -> part.to(again + "&synchronous=true").process(exchange -> store(way));
            case "try" -> part.to(again + "&operation=tryAcquire").process(exchange -> store(way));
            case "policy" -> {
                part.to("direct:block");
                r.from("direct:block").policy(policy).process(exchange -> store(way));
            }
            default ->
                part.process(exchange ->
                        Entering.valueOf(way).call(locks.component().redlock(), way, TIMEOUT, () -> store(way)));
        }
    }

    private boolean store(String way) throws InterruptedException {
        Thread.sleep(WORK.toMillis());
        locks.journal.write(way);
        return true;
    }
}
