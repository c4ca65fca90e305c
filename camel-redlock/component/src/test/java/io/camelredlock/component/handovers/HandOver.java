// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.handovers;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.fixture.SeparateGroup;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.handovers.Partner.Act;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.Consumer;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.support.service.ServiceHelper;

/**
 * Plays one case on two members with default options. It uses only public API, so that it also runs on the jars of a
 * release.
 */
final class HandOver {

    static final String OLD = "old";
    static final String NEXT = "next";

    /** A younger member waits a second before it starts a consumer, which would hide a release that comes too early. */
    private static final Duration WARM = Duration.ofSeconds(2);

    private final HandOverCase cell;
    private final Partner partner;
    private final Source source;
    private final String namespace;
    private CompletableFuture<Boolean> closedAheadOfCamel = CompletableFuture.completedFuture(false);

    HandOver(HandOverCase cell, Partner partner, Source source) {
        this.cell = cell;
        this.partner = partner;
        this.source = source;
        this.namespace = cell.toString();
    }

    void play(RedisNodes redis) throws Exception {
        try (SeparateGroup group = new SeparateGroup(redis, namespace)) {
            handOver(
                    group.start(List.of(OLD, NEXT), name -> member(redis, name)).get(0));
        }
        waitUntil("the members have left", partner::isQuiet);
    }

    private void handOver(TestMember old) throws Exception {
        long warmNanos = System.nanoTime() + WARM.toNanos();
        waitUntil("the first member reads", () -> partner.hasSeen(OLD, Act.READ));
        if (cell.event() != Event.BALANCE) {
            waitUntil("the next member is warm", () -> System.nanoTime() - warmNanos > 0);
            if (!cell.flow().isControl()) {
                partner.awaitNext(cell.moment());
            }
        }
        giveUp(old);
        waitUntil("the next leader finishes an item", () -> partner.hasSeen(NEXT, Act.ACKNOWLEDGE));
        partner.runDry();
        waitUntil("the work ends", partner::isQuiet);
    }

    private void giveUp(TestMember leader) throws Exception {
        switch (cell.event()) {
            case STOP_CONTEXT -> stop(leader.context);
            case SUSPEND_CONTEXT -> leader.context.suspend();
            case STOP_VIEW -> leader.service.stopView(namespace);
            case STOP_ROUTE -> stopRoutes(leader.context);
            case RESIGN -> new RedlockAdmin(leader.context, null, "the test").resign(namespace);
            case DISABLE -> new RedlockAdmin(leader.context, null, "the test").disable(namespace);
            case BALANCE -> {}
        }
    }

    private void stop(CamelContext leader) {
        Consumer ofRoute = leader.getRoute(namespace + "-1").getConsumer();
        closedAheadOfCamel = partner.next(Act.CLOSE).thenApply(closes -> ServiceHelper.isStarted(ofRoute));
        leader.stop();
    }

    /**
     * Whether the drain of a stopping context disconnected the consumer behind {@code master:}, before Camel came to
     * its route.
     */
    boolean hasClosedAheadOfCamel() {
        return closedAheadOfCamel.getNow(false);
    }

    private void stopRoutes(CamelContext leader) throws Exception {
        List<String> ids = leader.getRoutes().stream()
                .filter(route -> namespace.equals(route.getGroup()))
                .map(Route::getRouteId)
                .sorted()
                .toList();
        for (String id : ids) {
            leader.getRouteController().stopRoute(id);
            if (!cell.isMaster()) {
                leader.removeRoute(id); // Camel's policy keeps the view of a stopped route
            }
        }
    }

    private TestMember member(RedisNodes redis, String name) throws Exception {
        TestMember member = TestMember.of(redis, name);
        if (cell.event() == Event.BALANCE) {
            member.service.setBalance(true);
            member.service.setWeight(name.equals(OLD) ? 0 : 1);
        }
        return member.route(TestRoutes.of(routes -> {
            ClusteredRoutePolicy policy = ClusteredRoutePolicy.forNamespace(namespace);
            AtomicInteger count = new AtomicInteger();
            Function<String, RouteDefinition> clustered = uri -> (cell.isMaster()
                            ? routes.from("master:" + namespace + ":" + uri)
                            : routes.from(uri).routePolicy(policy))
                    .routeId(namespace + "-" + count.incrementAndGet())
                    .routeGroup(namespace);
            RouteDefinition first = source.route(member.context, clustered);
            if (cell.stopsConsumerFirst()) {
                first.routePolicy(TestRoutes.stopConsumerFirst());
            }
            cell.flow().extend(first, routes, clustered).process(exchange -> work(name, exchange));
        }));
    }

    private void work(String member, Exchange exchange) {
        if (cell.flow() == Flow.LONG_SEDA) {
            waitUntil("the next leader reads", () -> partner.hasSeen(NEXT, Act.READ));
        }
        // A group has several items, and the completion of an idle tick has none.
        Stream.ofNullable(exchange.getMessage().getBody(String.class))
                .flatMap(items -> Stream.of(items.split(",")))
                .forEach(item -> partner.perform(member, Act.WORK, Integer.parseInt(item)));
    }

    private void waitUntil(String event, Callable<Boolean> condition) {
        await(cell + ": " + event)
                .dontCatchUncaughtExceptions()
                .pollInSameThread()
                .atMost(PATIENCE)
                .until(condition);
    }
}
