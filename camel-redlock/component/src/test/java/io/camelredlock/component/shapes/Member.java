// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.shapes;

import io.camelredlock.component.Internals;
import io.camelredlock.component.RedlockClusterView;
import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.internal.cluster.drain.MasterDelegate;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.component.internal.support.engine.FeatureCounters;
import io.camelredlock.testkit.RedisNodes;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.seda.SedaComponent;

/** A member with default options that has the routes of several cases. Its records outlast its stop. */
final class Member {

    private final TestMember member;
    private final CamelEngine engine;
    private final ProducerTemplate sender;
    private final Map<String, RedlockClusterView> views = new ConcurrentHashMap<>();

    Member(RedisNodes nodes, String name, Effects effects, List<Ledger> ledgers) throws Exception {
        member = TestMember.of(nodes, name).addService();
        effects.addTo(member.context);
        // Camel waits this long for each queue when it stops.
        member.context.getComponent("seda", SedaComponent.class).setDefaultPollTimeout(100);
        member.route(TestRoutes.of(r -> {
                    r.from("direct:dead").stop();
                    r.from("seda:dead").stop();
                    addCases(r, name, ledgers, false);
                }))
                .route(TestRoutes.of(r -> {
                    r.intercept().process(exchange -> {});
                    addCases(r, name, ledgers, true);
                }))
                .start();
        engine = Internals.engineOf(member.context.getComponent("redlock", RedlockComponent.class));
        sender = member.context.createProducerTemplate();
        ledgers.stream()
                .map(ledger -> ledger.played)
                .filter(played -> played.feature() == Feature.MASTER)
                .forEach(played -> views.put(played.name(), member.peek(played.name())));
    }

    private static void addCases(RouteBuilder r, String name, List<Ledger> ledgers, boolean intercepted) {
        ledgers.stream()
                .filter(ledger -> ledger.played.isIntercepted() == intercepted)
                .forEach(ledger -> ledger.played.addRoutes(r, name, ledger));
    }

    CamelContext context() {
        return member.context;
    }

    RedlockClusterView view(ShapeCase played) {
        return views.get(played.name());
    }

    /** Whether the {@code master:} route of the case is running here. A consumer that still starts drops a message. */
    boolean leads(ShapeCase played) {
        return view(played).getLocalMember().isLeader()
                && MasterDelegate.of(member.context.getRoute(played.name()))
                        .map(MasterDelegate::connectedDelegate)
                        .isPresent();
    }

    boolean holdsALeaseOf(ShapeCase played) {
        return engine.redlock().admin().leases().stream()
                .anyMatch(lease -> lease.resources().get(0).name().contains(played.name()));
    }

    long counted(FeatureCounters.Event event, String job) {
        return engine.counters().get(event, job);
    }

    Exchange send(ShapeCase played, int delivery, long tick) {
        return sender.send(played.entry(), exchange -> {
            exchange.getMessage().setBody("order");
            exchange.getMessage().setHeader(Ledger.DELIVERY, delivery);
            exchange.getMessage().setHeader(Ledger.PART, played.critical());
            exchange.getMessage().setHeader("scheduledFireTime", tick);
        });
    }
}
