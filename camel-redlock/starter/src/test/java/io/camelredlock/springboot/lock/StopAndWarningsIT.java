// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.Resource;
import io.camelredlock.core.recipes.Once;
import io.camelredlock.testkit.RedisNodes;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Each test needs an engine of its own: to stop it, or to see a warning that it gives only once. */
@Tag("slow")
@Tag("camel-contract")
@Isolated
@ExtendWith(OutputCaptureExtension.class)
final class StopAndWarningsIT {

    private final RedisNodes nodes = RedisNodes.start(1);
    private final CompletableFuture<?> mayEnd = new CompletableFuture<>();
    private Shop shop;

    static class OwnEngine {
        @Bean
        Redlock own(@Value("${camel.cluster.redlock.nodes}") String addresses) {
            return Shop.connect(addresses);
        }
    }

    @AfterEach
    void close() {
        mayEnd.complete(null);
        try (nodes) {
            shop.close();
        }
    }

    @ParameterizedTest
    @CsvSource({"use, false", "once, false", "annotation, false", "annotation, true"})
    void theStopWaitsForARunningCallButEndsWorkThatHeedsItsSignal(String way, boolean hasOwnEngine) throws Exception {
        shop = new Shop(nodes, hasOwnEngine ? List.of(OwnEngine.class) : List.of());
        CompletableFuture<?> call = begin(way, () -> shop.orders.locked("nested", () -> {}));
        CountDownLatch looping = new CountDownLatch(1);
        CompletableFuture<?> loop = Shop.elsewhere(() ->
                Shop.unchecked(() -> new Once(shop.redlock, "orders").run("loop", (lease, signal) -> {
                    looping.countDown();
                    Shop.soon().until(signal::isAborted);
                    return true;
                })));
        looping.await();

        CompletableFuture<?> stop = Shop.elsewhere(shop.spring::close);
        assertThatThrownBy(loop::join)
                .hasCauseInstanceOf(LeaseLostException.class)
                .hasMessageContaining("stopping");
        shop.under("use", "late", () -> {});
        assertThat(stop).isNotDone();
        mayEnd.complete(null);

        call.get();
        stop.get();
        assertThat(shop.key(way)).isEmpty();
        assertThat(new Once(shop.other, "orders").isDone("loop")).isFalse();
        assertThat(new Once(shop.other, "orders").isDone(way)).isEqualTo(way.equals("once"));
    }

    @ParameterizedTest
    @CsvSource({
        "use, camel.main.shutdown-timeout=1",
        "annotation, spring.lifecycle.timeout-per-shutdown-phase=300ms",
        "lock, shop.kind=order"
    })
    void aLeaseWhoseWorkOutlastsTheStopIsLeftToExpire(String way, String setting) throws Exception {
        shop = new Shop(nodes, List.of(), "camel.main.shutdown-timeout=3600", setting);
        CompletableFuture<?> call = begin(way, () -> {});
        assertThat(shop.redlock.acquire(shop.request("acquired"))).isPresent();

        shop.spring.close();

        assertThat(shop.key(way)).isPresent();
        assertThat(shop.key("acquired")).isPresent();
        mayEnd.complete(null);
        assertThatThrownBy(call::join).hasCauseInstanceOf(LeaseLostException.class);
    }

    @Test
    void theAnnotationWorksOnTheNewEngineAfterARestart() {
        shop = new Shop(nodes, List.of());
        for (int i = 0; i < 2; i++) {
            shop.orders.locked("7", () -> assertThat(shop.key("7")).isPresent());
            shop.orders.limited("8", () -> shop.write("8"));
            shop.spring.stop();
            shop.spring.start();
        }
        assertThat(shop.rows("8")).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void javaCallsEndWithTheirTransaction(boolean hasOwnEngine) {
        shop = new Shop(nodes, hasOwnEngine ? List.of(OwnEngine.class) : List.of());
        Once keys = new Once(shop.other, "orders");

        shop.inTransaction(() -> {
            List.of("use", "lock", "once").forEach(way -> shop.under(way, way, () -> {}));
            assertThat(List.of("use", "lock")).allMatch(id -> shop.key(id).isPresent());
            assertThat(keys.isDone("once")).isFalse();
        });
        assertThat(List.of("use", "lock")).allMatch(id -> shop.key(id).isEmpty());
        assertThat(keys.isDone("once")).isTrue();

        assertThatThrownBy(() -> shop.inTransaction(() -> {
                    shop.under("once", "undone", () -> {});
                    shop.under("use", "lost", () -> shop.write("lost"));
                    shop.other.forceRelease(Resource.lock("order-lost"));
                    shop.redlock.admin().leases().forEach(held -> held.lease().verify());
                }))
                .isInstanceOf(LeaseLostException.class);
        assertThat(shop.rows("lost")).isZero();
        assertThat(keys.isDone("undone")).isFalse();
    }

    @Test
    void theFirstReleaseOfAPlainLeaseInAWritingTransactionWarns(CapturedOutput log) {
        shop = new Shop(nodes, List.of());
        Runnable call = () -> shop.under("acquire", UUID.randomUUID().toString(), () -> {});
        TransactionTemplate readOnly = new TransactionTemplate(shop.manager);
        readOnly.setReadOnly(true);
        call.run();
        readOnly.executeWithoutResult(transaction -> call.run());
        shop.inTransaction(() -> {
            List.of("annotation", "use").forEach(kept -> shop.under(kept, "7", () -> {}));
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    call.run();
                }
            });
        });
        assertThat(log).doesNotContain("inside an open transaction", "waits for its own lock");

        shop.inTransaction(call);
        shop.inTransaction(call);

        assertThat(log).containsOnlyOnce("inside an open transaction").contains("@WithLock");
    }

    @ParameterizedTest
    @CsvSource({"acquire, use", "use, step", "step, acquire"})
    void aCallThatWaitsForItsOwnThreadWarnsOnce(String outer, String inner, CapturedOutput log) {
        shop = new Shop(nodes, List.of(), "camel.cluster.redlock.timeout=300ms");
        for (String id : List.of("7", "8")) {
            shop.under(
                    outer,
                    id,
                    () -> assertThatThrownBy(() -> shop.under(inner, id, () -> {}))
                            .isNotNull());
        }

        assertThat(log).containsOnlyOnce("waits for its own lock");
    }

    private CompletableFuture<?> begin(String way, Runnable rest) throws InterruptedException {
        CountDownLatch begun = new CountDownLatch(1);
        CompletableFuture<?> call = Shop.elsewhere(() -> shop.under(way, way, () -> {
            begun.countDown();
            mayEnd.join();
            rest.run();
        }));
        begun.await();
        return call;
    }
}
