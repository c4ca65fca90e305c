// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.findings;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.fixture.DeadNodes;
import io.camelredlock.component.fixture.Findings;
import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.internal.admin.findings.RouteFindings;
import io.camelredlock.component.internal.exchange.outage.SourceRoutes;
import io.camelredlock.component.internal.support.routes.RouteOutlines;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.camel.CamelContext;
import org.apache.camel.Route;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.jms.JmsComponent;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.apache.camel.impl.cluster.ClusteredRoutePolicyFactory;
import org.apache.camel.model.ChoiceDefinition;
import org.apache.camel.model.ProcessorDefinition;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.spi.LifecycleStrategy;
import org.apache.camel.support.LifecycleStrategySupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Allocated bytes stand for the work of the checks, because load does not change them. */
@Tag("slow")
final class CostOfChecksTest {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    @ParameterizedTest
    @Tag("lengthy")
    @ValueSource(booleans = {false, true})
    void aThousandRoutesCostAtMostFifteenTimesAHundred(boolean isRunning) throws Exception {
        allocated(20, isRunning); // loads the classes

        double ratio = (double) allocated(1_000, isRunning) / allocated(100, isRunning);

        System.out.println("Checking 1,000 routes allocates " + ratio + " times as much as checking 100");
        assertThat(ratio).isBetween(5.0, 15.0);
    }

    /** Camel starts the routes of a running context one by one, and each of the called ones has every caller. */
    @Test
    @Tag("lengthy")
    void aRunningContextChecksTheCallersOfAHubNoMoreOftenThanAStart() throws Exception {
        LambdaRouteBuilder hub = r -> {
            RouteDefinition calls = r.from("direct:hub");
            for (int i = 0; i < 20; i++) {
                r.from("master:n:timer:" + i).to("seda:" + i).to("direct:hub");
                calls.to("direct:called" + i);
            }
            for (int i = 0; i < 20; i++) {
                r.from("direct:called" + i).to("redlock:" + i);
            }
        };
        allocated(hub, 20, false); // loads the classes

        assertThat(allocated(hub, 20, true)).isLessThan(3 * allocated(hub, 20, false));
    }

    /** If each source or each state walked all that it reaches, the ratio would approach 64. */
    @ParameterizedTest
    @CsvSource({"log:done, false", "direct:dispatcher, false", "direct:dispatcher, true"})
    void aDiamondOrACircleCostsInProportionToItsRoutes(String afterState, boolean isRunning) throws Exception {
        assertThat(growth(15, 120, isRunning, size -> r -> addWorkflow(r, size, "master:n:", afterState)))
                .isBetween(4.0, 10.0);
    }

    /** Each state takes a lock, and sends to a queue of its own. */
    @Test
    void leasesThatPileUpBeforeQueuesCostInProportionToTheRoutes() throws Exception {
        IntFunction<LambdaRouteBuilder> queueing = size -> r -> {
            addWorkflow(r, size, "", "direct:notes");
            RouteDefinition notes = r.from("direct:notes");
            for (int i = 0; i < size; i++) {
                notes.to("seda:" + i + "?discardWhenFull=true");
            }
            notes.to("seda:last").to("direct:dispatcher");
            r.from("seda:last").log("has a dead letter channel");
        };

        assertThat(growth(15, 120, false, queueing)).isBetween(4.0, 10.0);
    }

    /** All that the checks look for lies at the end of the chain. */
    @ParameterizedTest
    @ValueSource(strings = {"", "master:n:"})
    void manySourcesBeforeALongChainCostInProportionToTheRoutes(String master) throws Exception {
        IntFunction<LambdaRouteBuilder> chain = size -> r -> {
            r.errorHandler(r.deadLetterChannel("log:dead"));
            for (int i = 0; i < size; i++) {
                r.from(master + "file:target/inbox" + i + "?autoCreate=false").to("direct:0");
                r.from("direct:" + i).log("works").to("direct:" + (i + 1));
            }
            r.from("direct:" + size)
                    .to("redlock:order", "seda:last")
                    .aggregate(r.body(), AggregationStrategies.useLatest())
                    .completionSize(2)
                    .stop();
            r.from("seda:last").log("works");
        };

        assertThat(growth(15, 120, false, chain)).isBetween(4.0, 10.0);
    }

    /** Each source reaches every link of the chain, and each link has what a check looks for. */
    @ParameterizedTest
    @CsvSource({
        "master:n:timer:, queue",
        "master:n:timer:, aggregator",
        "master:n:timer:, policy",
        "master:n:timer:, kamelet",
        "timer:, job",
        "ftp://SERVER/?move=done&inProgressRepository=#once&fileName=, queue that waits",
        "jms:queue:, key",
        "seda:, lock"
    })
    void manySourcesBeforeManyLinksCostInProportionToTheRoutes(String source, String kind) throws Exception {
        IntFunction<LambdaRouteBuilder> chain = size -> r -> {
            JmsComponent transacted = new JmsBroker().component();
            transacted.setTransacted(true);
            transacted.setLazyCreateTransactionManager(false);
            r.getContext().addComponent("jms", transacted);
            r.bindToRegistry("once", new RedlockIdempotentRepository("once"));
            r.routeTemplate("book")
                    .from("kamelet:source")
                    .routePolicy(ClusteredRoutePolicy.forNamespace("n"))
                    .stop();
            r.onException(IOException.class).to("direct:0");
            for (int i = 0; i < size; i++) {
                r.from(source.replace("SERVER", DeadNodes.dead(1)) + i).to("direct:0");
                addLink(r, r.from("direct:" + i), kind, i).to("direct:" + (i + 1));
            }
            r.from("direct:" + size).to("redlock:last");
        };

        assertThat(growth(15, 120, 0, size -> List.of(chain.apply(size)), false))
                .isBetween(4.0, 10.0);
    }

    private static ProcessorDefinition<?> addLink(RouteBuilder r, RouteDefinition link, String kind, int number)
            throws Exception {
        return switch (kind) {
            case "queue" -> link.to("seda:out" + number);
            case "queue that waits" -> link.to("seda:out" + number + "?waitForTaskToComplete=Always");
            case "aggregator" ->
                link.aggregate(r.body(), AggregationStrategies.useLatest()).completionSize(2);
            case "policy" -> link.routePolicy(ClusteredRoutePolicy.forNamespace("n"));
            case "kamelet" -> link.to("kamelet:book/link" + number);
            case "job" -> link.to("redlock:job" + number + "?operation=oncePerTick");
            case "key" -> link.idempotentConsumer(r.body()).idempotentRepository("once");
            default -> link.to("redlock:" + number);
        };
    }

    /** Each link comes with a source, which is checked with all that it reaches. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aChainThatGrowsRouteByRouteCostsInProportionToItsRoutes(boolean growsAtHead) throws Exception {
        IntFunction<List<LambdaRouteBuilder>> chain = size -> IntStream.range(0, size)
                .map(i -> growsAtHead ? size - i : i)
                .<LambdaRouteBuilder>mapToObj(i -> r -> {
                    r.from("direct:" + i).to("redlock:" + i, "direct:" + (i + 1));
                    r.from("seda:" + i).to("direct:" + i);
                })
                .toList();

        assertThat(growth(15, 120, 1, chain, true)).isBetween(4.0, 10.0);
    }

    /** To check every caller again for each added route would cost the cube. */
    @Test
    @Tag("lengthy")
    void routesThatAreAddedUnderAPolicyCostAtMostTheirSquare() throws Exception {
        IntFunction<LambdaRouteBuilder> clustered = size -> r -> {
            r.getContext().addRoutePolicyFactory(ClusteredRoutePolicyFactory.forNamespace("n"));
            addWorkflow(r, size, "", "direct:dispatcher");
        };

        assertThat(growth(40, 80, true, clustered)).isLessThan(4.0);
    }

    private static double growth(int few, int many, boolean isRunning, IntFunction<LambdaRouteBuilder> routes)
            throws Exception {
        return growth(few, many, 1, size -> List.of(routes.apply(size)), isRunning);
    }

    private static double growth(
            int few, int many, int findingsOfEach, IntFunction<List<LambdaRouteBuilder>> routes, boolean isRunning)
            throws Exception {
        allocated(routes.apply(2), 0, isRunning); // loads the classes
        double ratio = (double) allocated(routes.apply(many), many * findingsOfEach, isRunning)
                / allocated(routes.apply(few), few * findingsOfEach, isRunning);
        System.out.println("A workflow of " + many + " allocates " + ratio + " times as much as one of " + few);
        return ratio;
    }

    /** So many sources call a dispatcher, which calls as many locking states. */
    private static void addWorkflow(RouteBuilder r, int size, String master, String afterState) {
        r.errorHandler(r.deadLetterChannel("log:dead"));
        ChoiceDefinition dispatcher = r.from("direct:dispatcher").choice();
        for (int i = 0; i < size; i++) {
            r.from(master + "file:target/inbox" + i + "?autoCreate=false&noop=true")
                    .to("direct:dispatcher");
            dispatcher.when(r.header("state").isEqualTo(i)).to("direct:state" + i);
            r.from("direct:state" + i).to("redlock:order").log("works").to(afterState);
        }
    }

    private static long allocated(int routes, boolean isRunning) throws Exception {
        return allocated(r -> addRoutes(r, routes / 4), routes / 2, isRunning);
    }

    private static long allocated(LambdaRouteBuilder routes, int findings, boolean isRunning) throws Exception {
        return allocated(List.of(routes), findings, isRunning);
    }

    private static long allocated(List<LambdaRouteBuilder> builders, int findings, boolean isRunning) throws Exception {
        try (CamelContext context = new DefaultCamelContext(false)) {
            context.disableJMX();
            context.setAutoStartup(false);
            context.build();
            RedlockClusterService service = new RedlockClusterService();
            service.setNodes(DeadNodes.dead(1));
            service.setKeyPrefix("redlock:");
            context.addService(service);
            AtomicLong bytes = new AtomicLong();
            List<LifecycleStrategy> listeners = context.getLifecycleStrategies();
            for (LifecycleStrategy ours :
                    List.of(RouteOutlines.of(context), RouteFindings.of(context), SourceRoutes.of(context))) {
                int place = listeners.indexOf(ours);
                listeners.add(place + 1, new Meter(bytes, 1));
                listeners.add(place, new Meter(bytes, -1));
            }
            if (isRunning) {
                context.start();
            }
            for (LambdaRouteBuilder routes : builders) {
                RouteBuilder.addRoutes(context, routes);
            }
            context.start();
            assertThat(Findings.of(context))
                    .hasSizeGreaterThanOrEqualTo(findings)
                    .noneMatch(found -> found.endsWith("unchecked"));
            return bytes.get();
        }
    }

    /** Each group has calls, a queue, a lock and findings, and all share one called route. */
    private static void addRoutes(RouteBuilder r, int groups) throws Exception {
        r.from("direct:shared").to("redlock:shared");
        for (int i = 0; i < groups; i++) {
            r.from("master:n:timer:" + i).to("seda:" + i).to("direct:shared");
            r.from("seda:" + i)
                    .routePolicy(ClusteredRoutePolicy.forNamespace("n"))
                    .to("direct:called" + i);
            r.from("direct:called" + i)
                    .routePolicy(ClusteredRoutePolicy.forNamespace("n"))
                    .to("direct:groups" + i);
            r.from("direct:groups" + i)
                    .to("redlock:job?operation=tryAcquire")
                    .aggregate(r.body(), AggregationStrategies.useLatest())
                    .completionSize(2)
                    .stop();
        }
    }

    /** Camel calls its listeners in their order, so one before the checks and one after them leave the difference. */
    private static final class Meter extends LifecycleStrategySupport {

        private final AtomicLong bytes;
        private final int sign;

        Meter(AtomicLong bytes, int sign) {
            this.bytes = bytes;
            this.sign = sign;
        }

        @Override
        public void onContextStarted(CamelContext context) {
            bytes.addAndGet(sign * THREADS.getCurrentThreadAllocatedBytes());
        }

        @Override
        public void onRoutesAdd(Collection<Route> routes) {
            bytes.addAndGet(sign * THREADS.getCurrentThreadAllocatedBytes());
        }
    }
}
