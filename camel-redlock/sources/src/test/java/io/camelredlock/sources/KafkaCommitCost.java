// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import io.camelredlock.component.fixture.KafkaBroker;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.testkit.RedisNodes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.camel.Processor;
import org.apache.camel.model.RouteDefinition;

/**
 * A benchmark: how many records a second a route without work reads with each way to commit. They take turns on one
 * broker with default settings, each time with a new group.
 */
final class KafkaCommitCost {

    private static final int RECORDS = 10_000;
    private static final int WARM_UPS = 2;
    private static final int ROUNDS = 5;

    private enum Commits {
        OUR_FACTORY,
        CAMELS_FACTORY,
        CAMELS_FACTORY_AND_COMPLETION_BLOCK
    }

    private final Commits commits;
    private final List<Long> rates = new ArrayList<>();

    private KafkaCommitCost(Commits commits) {
        this.commits = commits;
    }

    public static void main(String[] arguments) throws Exception {
        try (RedisNodes redis = RedisNodes.start(1);
                KafkaBroker kafka = KafkaBroker.withDefaults(Files.createTempDirectory(Path.of("target"), "kafka"))) {
            kafka.create(List.of("orders"));
            for (int record = 0; record < RECORDS; record++) {
                kafka.send("orders", "order " + record);
            }
            List<KafkaCommitCost> ways =
                    List.of(Commits.values()).stream().map(KafkaCommitCost::new).toList();
            for (int round = 0; round < WARM_UPS + ROUNDS; round++) {
                for (KafkaCommitCost way : ways) {
                    way.readAll(redis, kafka);
                }
            }
            ways.forEach(way -> System.out.println(way.commits + ": "
                    + way.rates.stream().skip(WARM_UPS).sorted().toList() + " records a second"));
        }
    }

    private void readAll(RedisNodes redis, KafkaBroker kafka) throws Exception {
        AtomicInteger read = new AtomicInteger();
        AtomicLong first = new AtomicLong();
        CompletableFuture<Long> nanos = new CompletableFuture<>();
        Processor count = record -> {
            first.compareAndSet(0, System.nanoTime());
            if (read.incrementAndGet() == RECORDS) {
                nanos.complete(System.nanoTime() - first.get());
            }
        };
        String uri = "master:orders:kafka:orders?brokers=" + kafka.address + "&groupId=" + UUID.randomUUID()
                + "&autoOffsetReset=earliest&breakOnFirstError=true&pollTimeoutMs=500&"
                + (commits == Commits.OUR_FACTORY ? KafkaBroker.COMMITS_ITSELF : KafkaBroker.ROUTE_COMMITS);
        try (TestMember member = TestMember.of(redis, "a")) {
            member.route(TestRoutes.of(r -> {
                        RouteDefinition route = r.from(uri);
                        if (commits == Commits.CAMELS_FACTORY_AND_COMPLETION_BLOCK) {
                            route.onCompletion()
                                    .onCompleteOnly()
                                    .script(r.simple("${header.CamelKafkaManualCommit.commit()}"))
                                    .end();
                        }
                        route.process(count);
                    }))
                    .start();
            rates.add(TimeUnit.SECONDS.toNanos(RECORDS) / nanos.get(5, TimeUnit.MINUTES));
        }
    }
}
