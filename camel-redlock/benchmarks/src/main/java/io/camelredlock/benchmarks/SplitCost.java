// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.routes.Application;
import io.camelredlock.benchmarks.routes.Effort;
import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.testkit.RedisNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.apache.camel.Processor;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.SplitDefinition;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * What a part costs in a small and in a large split, if each part keeps a lock, a permit or a key until the batch
 * commits. The cost includes the extensions meanwhile and the work after the commit.
 */
final class SplitCost extends RouteBuilder {

    private static final int SMALL = 200;

    private final LongAdder worked = new LongAdder();

    private SplitCost() {}

    public static void main(String[] arguments) throws Exception {
        Report report = new Report("split-cost");
        SplitCost routes = new SplitCost();
        try (RedisNodes nodes = RedisNodes.start(1);
                Application application = new Application(nodes.addresses(), routes)) {
            for (String route : List.of("lock", "permit", "key")) {
                report.add(routes.compare(application, route, Scale.of(arguments)));
            }
        }
        report.print();
    }

    @Override
    public void configure() {
        bindToRegistry(
                "manager",
                new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:batches;DB_CLOSE_DELAY=-1")));
        Processor work = exchange -> worked.increment();
        parts("lock").toD("redlock:invoice-${body}").process(work);
        parts("permit").toD("redlock:supplier-${body}?permits=5").process(work);
        parts("key")
                .idempotentConsumer(body(), new RedlockIdempotentRepository("invoices"))
                .process(work);
    }

    private SplitDefinition parts(String route) {
        return from("direct:" + route).transacted().split(body()).shareUnitOfWork();
    }

    private Row compare(Application application, String route, Scale scale) {
        int size = scale.pick(2_000, 20_000);
        List<Effort> inSmall = new ArrayList<>();
        List<Effort> inLarge = new ArrayList<>();
        send(application, route, size / SMALL, SMALL); // warms the JVM up
        for (int turn = 0; turn < scale.pick(1, 3); turn++) {
            inLarge.add(send(application, route, 1, size));
            inSmall.add(send(application, route, size / SMALL, SMALL));
        }
        Effort small = Effort.median(inSmall);
        Effort large = Effort.median(inLarge);
        return new Row()
                .with("route", route)
                .with("parts", SMALL + " / " + size)
                .with("smallCpuMicros", small.cpuMicros())
                .with("largeCpuMicros", large.cpuMicros())
                .with("cpuRatio", large.cpuMicros() / small.cpuMicros())
                .with("smallKb", small.kilobytes())
                .with("largeKb", large.kilobytes());
    }

    private Effort send(Application application, String route, int count, int size) {
        List<List<String>> batches =
                Stream.generate(() -> Application.newKeys(size)).limit(count).toList();
        int parts = count * size;
        worked.reset();
        Effort effort =
                Effort.perItem(parts, () -> application.send(route, batches, 1).join());
        if (worked.sum() != parts) {
            throw new IllegalStateException("route " + route + " worked on " + worked + " of " + parts + " parts");
        }
        return effort;
    }
}
