// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static io.camelredlock.component.Internals.engineOf;
import static io.camelredlock.component.Internals.viewsOf;
import static io.camelredlock.component.Internals.watchOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterView;
import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.TwoMembers;
import io.camelredlock.component.internal.cluster.events.NamespaceWatch;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.engine.PooledExchangeFactory;
import org.apache.camel.support.LoggingExceptionHandler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The events of {@code from("redlock:namespace")}. */
@Tag("thorough")
final class NamespaceEventsIT extends TwoMembers {

    private void consume(String uri) throws Exception {
        a.route(new RouteBuilder() {
            @Override
            public void configure() {
                from(uri).routeId("events").process(this::write);
            }

            private void write(Exchange exchange) {
                String member = exchange.getMessage().getHeader(RedlockConstants.MEMBER, String.class);
                String who = member == null ? "nobody" : member.startsWith("a-") ? "a" : "b";
                journal.write(exchange.getMessage().getBody() + " " + who);
                assertThat(exchange.getMessage().getHeader(RedlockConstants.RESOURCE))
                        .isEqualTo("orders");
            }
        });
        a.start();
    }

    private void awaitEntry(String entry) {
        await().until(() -> journal.has(entry));
    }

    @Test
    void aConsumerSeesALeaderElsewhereAndNeverCompetes() throws Exception {
        consume("redlock:orders");
        awaitEntry("memberJoined a");
        b.start();
        awaitEntry("memberJoined b");

        RedlockClusterView leader = b.leading("orders");
        awaitEntry("leaderChanged b");
        b.service.releaseView(leader);
        awaitEntry("leaderChanged nobody");
        b.close();
        awaitEntry("memberLeft b");

        assertThat(journal.entries())
                .containsExactly(
                        "memberJoined a", "memberJoined b", "leaderChanged b", "leaderChanged nobody", "memberLeft b");
        assertThat(viewsOf(a.service).peek("orders")).isEmpty();
    }

    @Test
    void aConsumerSeesItsOwnMemberGainAndLose() throws Exception {
        consume("redlock:orders?initialEvent=false");

        RedlockClusterView view = a.leading("orders");
        awaitEntry("gained a");
        a.service.releaseView(view);
        awaitEntry("lost a");

        await().until(() -> journal.entries().size() == 4);
        assertThat(journal.entries()).containsExactly("leaderChanged a", "gained a", "lost a", "leaderChanged nobody");
    }

    @Test
    void reportsChangesOnceAThreadIsFree() throws Exception {
        a.start();
        CompletableFuture<Void> free = new CompletableFuture<>();
        RedlockComponent component = a.context.getComponent("redlock", RedlockComponent.class);
        IntStream.range(0, CamelEngine.ROUTE_THREADS)
                .forEach(thread -> engineOf(component).routes().execute(free::join));

        consume("redlock:orders?initialEvent=false");
        a.leading("orders");
        free.complete(null);

        awaitEntry("gained a");
        assertThat(journal.entries()).containsExactly("leaderChanged a", "gained a");
    }

    @Test
    void reportsAGainWhileTheViewStarts() throws Exception {
        a.start();
        a.leading("orders").suspend(); // it keeps leading, like a view that is still starting

        consume("redlock:orders");

        awaitEntry("gained a");
    }

    @Test
    void aNewCandidateStillKnowsTheLeader(RedisNodes nodes) throws Exception {
        shortenTtl();
        a.start();
        b.start();
        b.leading("orders");
        RedlockComponent component = a.context.getComponent("redlock", RedlockComponent.class);
        NamespaceWatch watch = watchOf(component, "orders", () -> {});
        watch.start();
        await().until(() -> watch.state().leader().equals(Optional.of(b.id())));

        nodes.forEach(RedisNode::freeze); // keeps the view from learning the leader
        a.view("orders");

        assertThat(watch.state().leader()).contains(b.id());
        nodes.forEach(RedisNode::thaw);
    }

    @Test
    void reportsTheInitialState() throws Exception {
        consume("redlock:orders");
        awaitEntry("memberJoined a");
        a.leading("orders");
        awaitEntry("gained a");
        journal.clear();

        a.context.getRouteController().stopRoute("events");
        a.context.getRouteController().startRoute("events");

        awaitEntry("gained a");
        assertThat(journal.entries()).containsExactly("memberJoined a", "leaderChanged a", "gained a");
    }

    @Test
    void theGainCarriesTheFencingToken() throws Exception {
        a.route(new RouteBuilder() {
            @Override
            public void configure() {
                from("redlock:orders")
                        .filter(header(RedlockConstants.EVENT).isEqualTo("gained"))
                        .process(exchange -> journal.write(
                                exchange.getMessage().getHeader(RedlockConstants.FENCING_TOKEN, String.class)));
            }
        });
        a.start();

        long token = a.leading("orders").fencingToken().orElseThrow();

        awaitEntry(String.valueOf(token));
    }

    @Test
    void aRouteThatFailsIsReportedWithPooledExchangesToo() throws Exception {
        a.context.getCamelContextExtension().setExchangeFactory(new PooledExchangeFactory());
        a.context.getRegistry().bind("handler", new LoggingExceptionHandler(a.context, getClass()) {
            @Override
            public void handleException(String message, Exchange exchange, Throwable failure) {
                journal.write("reported");
            }
        });
        a.route(new RouteBuilder() {
            @Override
            public void configure() {
                from("redlock:orders?exceptionHandler=#handler")
                        .throwException(new IllegalStateException("on purpose"));
            }
        });

        a.start();

        awaitEntry("reported");
    }
}
