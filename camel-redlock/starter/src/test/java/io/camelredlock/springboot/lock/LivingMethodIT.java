// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.lock;

import static io.camelredlock.springboot.lock.Shop.elsewhere;
import static io.camelredlock.springboot.lock.Shop.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.RedlockException;
import io.camelredlock.springboot.CurrentLock;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.transaction.support.TransactionTemplate;

/** After a restart of Redis, nobody enters beside a method with {@code @WithLock}, or beside its transaction. */
@Tag("slow")
@SuppressWarnings("FutureReturnValueIgnored") // The journals show what became of each call.
final class LivingMethodIT {

    private static final List<String> ORDERS = List.of("plain", "transacted", "kept", "inner");
    private static final String TTL = "camel.cluster.redlock.ttl=3s";

    private final CompletableFuture<?> workMayEnd =
            new CompletableFuture<>().completeOnTimeout(null, 2, TimeUnit.MINUTES);
    private final Map<String, List<String>> journals = new ConcurrentHashMap<>();

    @Test
    void onlyItsOwnCallsEnterUntilItHasEnded() {
        try (RedisNodes nodes = RedisNodes.start(1);
                Shop first = new Shop(nodes, List.of(), TTL);
                Shop second = new Shop(nodes, List.of(), TTL)) {
            begin(first);
            for (String order : ORDERS) {
                elsewhere(() -> first.orders.locked(order, note(order, "rival")));
                elsewhere(() -> second.orders.locked(order, note(order, "rival")));
            }

            nodes.get(0).kill();
            // Each getter ends a doubt, so that only claims keep the rivals out.
            soon().until(() -> first.redlock.admin().leases().stream()
                    .noneMatch(held -> held.lease().isValid()));
            nodes.get(0).restartEmpty();

            soon().until(() -> journal("inner").contains("enters again"));
            soon().pollDelay(Duration.ofSeconds(3))
                    .ignoreExceptionsInstanceOf(RedlockException.class)
                    .untilAsserted(() -> second.orders.limited("control", () -> {}));
            assertThat(getsPermit(second)).isFalse();
            workMayEnd.complete(null);
            soon().until(() ->
                    ORDERS.stream().allMatch(order -> journal(order).contains("rival")) && getsPermit(second));
            assertThat(ORDERS)
                    .allSatisfy(order -> assertThat(journal(order))
                            .as(order)
                            .filteredOn(entry -> !entry.equals("enters again"))
                            .startsWith("begins", "ends", "rival"));
        }
    }

    private void begin(Shop shop) {
        elsewhere(() -> shop.orders.locked("plain", work("plain", () -> {})));
        elsewhere(() -> shop.orders.change("transacted", work("transacted", () -> {})));
        elsewhere(() -> new TransactionTemplate(shop.manager).executeWithoutResult(status -> {
            shop.orders.locked("kept", () -> {});
            work("kept", () -> {}).run();
        }));
        elsewhere(() -> shop.orders.locked("inner", work("inner", () -> {
            soon().until(() -> CurrentLock.get().isLost());
            shop.orders.locked("inner", note("inner", "enters again"));
        })));
        for (String holder : List.of("permit 1", "permit 2")) {
            elsewhere(() -> shop.orders.limited("permits", work(holder, () -> {})));
            soon().until(() -> journal(holder).contains("begins"));
        }
        soon().until(() -> ORDERS.stream().allMatch(order -> journal(order).contains("begins")));
    }

    private static boolean getsPermit(Shop shop) {
        try {
            shop.orders.limited("permits", () -> {});
            return true;
        } catch (RedlockException refused) {
            return false;
        }
    }

    private Runnable work(String order, Runnable meanwhile) {
        return () -> {
            journal(order).add("begins");
            meanwhile.run();
            workMayEnd.join();
            journal(order).add("ends");
        };
    }

    private Runnable note(String order, String entry) {
        return () -> journal(order).add(entry);
    }

    private List<String> journal(String order) {
        return journals.computeIfAbsent(order, first -> new CopyOnWriteArrayList<>());
    }
}
