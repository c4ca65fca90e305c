// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.RedlockLeadershipPolicy;
import io.camelredlock.component.RouteFinding;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.internal.cluster.drain.MasterRouteShutdown;
import io.camelredlock.testkit.NodeLinks;
import io.camelredlock.testkit.RedisNodes;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.camel.Exchange;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.support.processor.idempotent.MemoryIdempotentRepository;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The last step of the manual's IMAP route ignores interrupts, and ends after a lost lease. By then Camel's stop has
 * expunged the finished mails, so the number of the running mail belongs to one that nobody has read.
 */
@Tag("slow")
@Tag("scenario")
@Execution(ExecutionMode.CONCURRENT)
final class LateMailIT {

    private static final int LATE = 3;
    private static final int LAST = 12;

    private final RedisNodes redis = RedisNodes.start(1);
    private final NodeLinks links = redis.links();
    private final TestMember member = TestMember.of(links.addresses(), "only");
    private final Queue<Integer> stored = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean hangs = new AtomicBoolean();
    private final CompletableFuture<Void> endOfHang = new CompletableFuture<>();
    private final String inbox = Row.of("IMAP").uri();
    private final MailSource server;

    LateMailIT(@TempDir Path folder) throws Exception {
        server = new MailSource(folder);
    }

    @AfterEach
    void stop() throws Exception {
        endOfHang.complete(null);
        links.heal();
        try (redis;
                server) {
            member.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete=true", "moveTo=done"})
    void theLateMailComesAgainAndNoOtherIsLost(String option) throws Exception {
        start(r -> ledRoute(r, "&" + option).process(this::store));

        loseLease();

        assertThat(lost()).isEmpty();
        assertThat(repeated()).containsExactly(LATE);
    }

    @Test
    void theLateMailComesAgainDespiteAnIdempotentConsumer() throws Exception {
        start(r -> ledRoute(r, "&delete=true")
                .idempotentConsumer(r.header("Message-ID"), new MemoryIdempotentRepository())
                .process(this::store));

        loseLease();

        assertThat(lost()).isEmpty();
        assertThat(repeated()).containsExactly(LATE);
    }

    @Test
    void aHandlerForEveryExceptionLosesNoMail() throws Exception {
        start(r -> {
            r.onException(Exception.class).handled(true).log("A mail has failed");
            r.from("master:orders:" + inbox + "&delete=true").routeId("mail").process(this::store);
        });

        loseLease();

        assertThat(lost()).isEmpty();
    }

    @Test
    void aLateMailThatIsOnlyMarkedAsSeenStillCountsAsDone() throws Exception {
        start(r -> ledRoute(r, "").process(this::store));

        loseLease();

        assertThat(lost()).isEmpty();
        assertThat(repeated()).isEmpty();
    }

    /** That policy stops the consumer only when the mail has finished. */
    @Test
    void aLateMailUnderAClusteredRoutePolicyCountsAsDone() throws Exception {
        start(r -> r.from(inbox + "&delete=true")
                .routePolicy(ClusteredRoutePolicy.forNamespace("orders"), new RedlockLeadershipPolicy())
                .process(this::store));

        cutOffUntil(() -> !member.service.isLeader("orders"));

        assertThat(lost()).isEmpty();
        assertThat(repeated()).isEmpty();
    }

    /** This and the next tests show what src-docs/internals/known-faults.md admits. */
    @Test
    void aHeaderThatDeletesStillLosesAMail() throws Exception {
        start(r ->
                ledRoute(r, "").setHeader("CamelMailDelete", r.constant(true)).process(this::store));

        loseLease();

        assertThat(lost()).hasSize(1);
    }

    @Test
    void aLateHandlerOfBadInputLosesAMail() throws Exception {
        start(r -> {
            r.onException(NumberFormatException.class).handled(true).process(this::store);
            r.from("master:orders:" + inbox + "&delete=true")
                    .routeId("mail")
                    .throwException(new NumberFormatException("a bad mail"));
        });

        loseLease();

        assertThat(lost()).hasSize(1);
    }

    private RouteDefinition ledRoute(RouteBuilder r, String options) {
        r.onException(NumberFormatException.class).handled(true).log("A bad mail");
        return r.from("master:orders:" + inbox + options).routeId("mail");
    }

    private void store(Exchange exchange) {
        int mail = Integer.parseInt(exchange.getMessage().getBody(String.class).strip());
        if (mail == LATE && !hangs.getAndSet(true)) {
            endOfHang.join(); // like a call over JDBC, this ignores an interrupt
        }
        stored.add(mail);
    }

    private void start(LambdaRouteBuilder routes, String... findings) throws Exception {
        for (int mail = 1; mail <= LAST; mail++) {
            server.send(mail);
        }
        server.placeholders().forEach(member.context.getPropertiesComponent()::addInitialProperty);
        member.service.setClusterId("shop");
        member.route(TestRoutes.of(routes)).start();
        assertThat(new RedlockAdmin(member.context, null, "a test").findings())
                .map(RouteFinding::id)
                .containsExactly(findings);
    }

    private void loseLease() {
        cutOffUntil(() -> MasterRouteShutdown.delegateOf(member.context.getRoute("mail")) == null);
    }

    private void cutOffUntil(Callable<Boolean> condition) {
        await("the step that hangs").untilTrue(hangs);
        links.cut();
        await("the end of the term").until(condition);
        endOfHang.complete(null);
        await("the late mail")
                .until(() -> member.context.getInflightRepository().size() == 0);
        links.heal();
        await("the last mail").until(() -> stored.contains(LAST));
    }

    /** The route reads the mails in their order, so a missing one will not come any more. */
    private List<Integer> lost() {
        return IntStream.rangeClosed(1, LAST)
                .boxed()
                .filter(mail -> !stored.contains(mail))
                .toList();
    }

    private List<Integer> repeated() {
        return stored.stream()
                .distinct()
                .filter(mail -> stored.stream().filter(mail::equals).count() > 1)
                .toList();
    }
}
