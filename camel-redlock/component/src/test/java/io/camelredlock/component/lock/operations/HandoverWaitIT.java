// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Release;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.function.Consumer;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePattern;
import org.apache.camel.builder.RouteBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Redis goes away between a lock step and its handover. */
@Tag("camel-contract")
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
final class HandoverWaitIT extends HandoverMember {

    private static final String LEFT = "left";

    /** A wait that only the lease ends leaves a fifth of these 10 s. */
    private static final Duration MORE_THAN_THE_RESERVE = Duration.ofSeconds(3);

    private void handOver(int count, ExchangePattern pattern, String options, Consumer<RedisNode> fault)
            throws Exception {
        start(RedisNodes.builder().nodes(count), r -> route(r, options, fault));
        send(pattern);
    }

    private void route(RouteBuilder r, String options, Consumer<RedisNode> fault) {
        r.from("direct:give")
                .routeId("give")
                .to("redlock:a?timeout=2m")
                .process(exchange -> nodes.forEach(fault))
                .process(member.journal.step("Redis is gone"))
                .doTry()
                .to("redlock:a?operation=handover" + options)
                .doCatch(QuorumUnreachableException.class)
                .process(exchange -> {
                    exchange.setProperty(
                            LEFT,
                            exchange.getProperty(RedlockConstants.LEASE, Lease.class)
                                    .remaining());
                    member.journal.write(Thread.currentThread().getName());
                });
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the exchange carries its failure
    private void send(ExchangePattern pattern) {
        member.template()
                .asyncSend("direct:give", exchange -> exchange.setPattern(pattern))
                .thenAccept(finished::add);
        await().atMost(PATIENCE.multipliedBy(2)).until(() -> member.journal.has("Redis is gone"));
    }

    /** One attempt lasts at most a tenth of the ttl. */
    private void assertOutlastsAnAttempt() {
        await().failFast(() -> !finished.isEmpty())
                .during(Duration.ofMillis(1_500))
                .until(finished::isEmpty);
    }

    private void assertHandedOver() {
        Exchange given = awaitFinished();
        assertThat(given.getException()).isNull();
        String text = given.getMessage().getHeader(HEADER, String.class);
        assertThat(text).isNotNull();
        assertThat(member.component().redlock().adopt(text).release()).isEqualTo(Release.RELEASED);
    }

    /** Returns what was left of the lease when the route caught the exception. */
    private Duration awaitGivingUp() {
        Exchange kept = awaitFinished();
        assertThat(kept.getException()).isNull();
        assertThat(kept.getMessage().getHeaders()).doesNotContainKey(HEADER);
        assertThat(member.journal.entries()).noneMatch(thread -> thread.contains("RedlockTimers"));
        return kept.getProperty(LEFT, Duration.class);
    }

    @ParameterizedTest
    @CsvSource({"1, InOnly, ''", "3, InOnly, &synchronous=true", "1, InOut, &timeout=30s"})
    void outlastsAPauseThatTheLockSurvives(int count, ExchangePattern pattern, String options) throws Exception {
        handOver(count, pattern, options, RedisNode::freeze);

        assertOutlastsAnAttempt();
        nodes.forEach(RedisNode::thaw);

        assertHandedOver();
    }

    @Test
    @Tag("scenario")
    void outlastsARollCall() throws Exception {
        start(RedisNodes.builder().nodes(1).arguments("--appendonly", "yes", "--appendfsync", "always"), r -> {
            member.component().getConfiguration().setPreset("failover");
            member.component().getConfiguration().setAddressLag(0L);
            route(r, "", redis -> {
                redis.kill();
                redis.restart();
            });
        });

        send(ExchangePattern.InOnly);

        assertHandedOver();
    }

    @Test
    void givesUpWhileTheLeaseIsValid() throws Exception {
        handOver(1, ExchangePattern.InOnly, "&handoverTtl=6s", RedisNode::freeze);

        assertThat(awaitGivingUp()).isPositive().isLessThan(MORE_THAN_THE_RESERVE);
    }

    @ParameterizedTest
    @CsvSource({"InOut, ''", "InOnly, &timeout=0", "InOnly, &timeout=500ms"})
    void givesUpAtItsTimeout(ExchangePattern pattern, String options) throws Exception {
        handOver(1, pattern, options, RedisNode::kill);

        assertThat(awaitGivingUp()).isGreaterThan(MORE_THAN_THE_RESERVE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void givesUpAtAStop(boolean ofContext) throws Exception {
        handOver(1, ExchangePattern.InOnly, "", RedisNode::kill);
        assertOutlastsAnAttempt();

        if (ofContext) {
            member.context.stop();
        } else {
            member.context.getRouteController().stopRoute("give");
        }

        assertThat(awaitGivingUp()).isGreaterThan(MORE_THAN_THE_RESERVE);
    }

    @Test
    void outlastsARestartWithoutData() throws Exception {
        handOver(1, ExchangePattern.InOnly, "", RedisNode::kill);
        assertOutlastsAnAttempt();

        nodes.get(0).restartEmpty();

        assertHandedOver();
    }

    @Test
    void reportsALeaseThatRedisHasLostMeanwhile() throws Exception {
        handOver(1, ExchangePattern.InOnly, "", redis -> {
            redis.command("DEL", "redlock:a");
            redis.freeze();
        });
        assertOutlastsAnAttempt();

        nodes.get(0).thaw();

        assertThat(awaitFinished().getException()).isInstanceOf(LeaseLostException.class);
    }

    @Test
    void tooLongAHandoverTtlNamesTheWayOut() throws Exception {
        start(RedisNodes.builder().nodes(1), r -> route(r, "", redis -> {}));

        assertThatThrownBy(() -> member.send("redlock:a?operation=handover&handoverTtl=1m"))
                .hasStackTraceContaining("operation=adoptOrAcquire");
        member.context.addRoutes(TestRoutes.of(r -> r.from("direct:header")
                .to("redlock:a")
                .setHeader(RedlockConstants.OVERRIDE_HANDOVER_TTL, r.constant("1m"))
                .to("redlock:a?operation=handover")));
        assertThat(member.send("direct:header").getException())
                .hasMessageContainingAll("handoverTtl", "maxTtl", "operation=adoptOrAcquire");
    }
}
