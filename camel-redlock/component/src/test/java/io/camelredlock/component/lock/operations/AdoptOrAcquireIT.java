// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static io.camelredlock.component.Internals.engineOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.HandoverRefusedException;
import io.camelredlock.component.HandoverRefusedException.Reason;
import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.Lease;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Release;
import io.camelredlock.testkit.Direction;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.apache.camel.Exchange;
import org.apache.camel.Message;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.component.seda.SedaEndpoint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.support.TransactionTemplate;

/** A message gets its lock whatever has become of its hand-over string, and learns whether the chain was unbroken. */
@Tag("camel-contract")
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
final class AdoptOrAcquireIT extends HandoverMember {

    private static final String STEP = "redlock:a?operation=adoptOrAcquire";

    private Exchange take(String options, String text) {
        return member.send("direct:take", Map.of(HEADER, text, "options", options, RedlockConstants.ADOPTED, true));
    }

    private void start(int count) throws Exception {
        start(RedisNodes.builder().nodes(count).proxied(), r -> {
            r.from("direct:take").toD(STEP + "${header.options}").process(member.observe("a"));
            r.from("seda:take?pollTimeout=50").to(STEP).process(finished::add);
        });
    }

    private static void assertHolds(Exchange exchange, boolean isAdopted) {
        assertThat(exchange.getException()).isNull();
        assertThat(exchange.getMessage().getHeaders())
                .containsEntry(RedlockConstants.ACQUIRED, true)
                .containsEntry(RedlockConstants.ADOPTED, isAdopted)
                .containsEntry(RedlockConstants.RESOURCE, "a")
                .doesNotContainKey(HEADER);
    }

    private static long token(Exchange exchange) {
        return exchange.getMessage().getHeader(RedlockConstants.FENCING_TOKEN, Long.class);
    }

    private static Lease lease(Exchange exchange) {
        return exchange.getProperty(RedlockConstants.LEASE, Lease.class);
    }

    @ParameterizedTest
    @CsvSource({"1, false", "1, true", "3, false"})
    void theFirstDeliveryAdoptsAndTheSecondAcquires(int count, boolean synchronous) throws Exception {
        start(count);
        String text = handedOver("a");

        Exchange first = take("&synchronous=" + synchronous, text);
        member.awaitFree("a");
        Exchange second = take("&synchronous=" + synchronous, text);

        assertHolds(first, true);
        assertHolds(second, false);
        assertThat(token(second)).isGreaterThan(token(first));
        assertThat(member.journal.entries()).containsExactly("held", "held");
        member.awaitFree("a");
    }

    @Test
    void aDuplicateWaitsForTheAdopter() throws Exception {
        start(1);
        String text = handedOver("a");
        Exchange adopter = take("&scope=manual", text);

        member.template().sendBodyAndHeader("seda:take", "", HEADER, text);
        await().until(() -> member.component().redlock().waiters() == 1);

        assertThat(finished).isEmpty();
        assertThat(lease(adopter).release()).isEqualTo(Release.RELEASED);
        assertHolds(awaitFinished(), false);
    }

    @Test
    void acquiresAllResourcesOfTheStringWithTheOptionsOfTheStep() throws Exception {
        start(3);

        Exchange taken = take("&scope=manual&ttl=5s", spent("a", "b"));

        assertHolds(taken, false);
        assertThat(lease(taken).resources()).containsExactly("a", "b");
        assertThat(lease(taken).remaining()).isLessThan(Duration.ofSeconds(5));
        assertThat(lease(taken).release()).isEqualTo(Release.RELEASED);
    }

    @Test
    void aMessageThatTimesOutKeepsItsStringForAnotherAttempt() throws Exception {
        start(1);
        String text = spent("a");
        member.heldByOther("a");

        Exchange failed = take("&timeout=200ms", text);
        Exchange skipped = take("&timeout=0&failIfNotAcquired=false", text);

        assertThat(failed.getException()).isInstanceOf(LockNotAcquiredException.class);
        assertThat(skipped.getException()).isNull();
        assertThat(List.of(failed, skipped))
                .allSatisfy(each -> assertThat(each.getMessage().getHeaders())
                        .containsEntry(RedlockConstants.ACQUIRED, false)
                        .containsEntry(RedlockConstants.ADOPTED, false)
                        .containsEntry(HEADER, text));
    }

    @Test
    void aBadStringAcquiresNothing() throws Exception {
        start(3);
        String other = handedOver("b");
        String foreign;
        try (RedisNodes elsewhere = RedisNodes.start(1);
                LockContext stranger = new LockContext(elsewhere)) {
            foreign = stranger.heldByOther("a").handover(Duration.ofSeconds(10));
        }

        Map.of(
                        Reason.MISSING,
                        "",
                        Reason.UNREADABLE,
                        other + "A",
                        Reason.FOREIGN,
                        foreign,
                        Reason.OTHER_RESOURCE,
                        other)
                .forEach((reason, text) -> {
                    Exchange refused = take("&failIfNotAcquired=false", text);
                    assertThat(refused.getException(HandoverRefusedException.class)
                                    .reason())
                            .isEqualTo(reason);
                    assertThat(refused.getMessage().getHeaders()).doesNotContainKey(RedlockConstants.ADOPTED);
                });

        assertThat(take("&permits=2", other).getException())
                .hasStackTraceContaining("permits cannot be combined with operation=adoptOrAcquire");
        assertThat(member.journal.entries()).isEmpty();
        assertThat(member.isHeld("a")).isFalse();
    }

    @Test
    void isHeldBackAndThenWaitsForTheKeysOfItsUnansweredAttempt() throws Exception {
        start(1);
        member.context.addRoutes(TestRoutes.of(
                r -> r.from("seda:short?pollTimeout=50").to(STEP + "&ttl=4s").process(finished::add)));
        spent("a"); // Redis knows the script from now on
        String text = handedOver("a");
        RedisNode redis = nodes.get(0);
        Optional<String> ofGiver = redis.get("redlock:a");
        redis.proxy().cut(Direction.REPLIES);

        member.template().sendBodyAndHeader("seda:short", "", HEADER, text);
        await().pollInterval(Duration.ofMillis(5))
                .until(() -> !redis.get("redlock:a").equals(ofGiver));
        redis.proxy().cut(); // the undo is lost too
        await().until(() -> engineOf(member.component()).counters().heldBack().get() == 1);
        redis.proxy().reset();
        redis.proxy().heal();

        assertHolds(awaitFinished(), false);
    }

    @Test
    void aCallerWithATimeoutHearsOfTheOutage() throws Exception {
        start(1);
        String text = handedOver("a");
        nodes.get(0).kill();

        assertThat(take("&timeout=300ms", text).getException())
                .isInstanceOf(QuorumUnreachableException.class)
                .hasMessageContaining("acquire");
    }

    @Test
    void aPlainAdoptSaysThatRedisMayHaveLostTheLease() throws Exception {
        start(1);
        String text = handedOver("a");
        nodes.get(0).flush();

        assertThat(member.send("redlock:a?operation=adopt&scope=manual", Map.of(HEADER, text))
                        .getException())
                .hasMessageContainingAll("EXPIRED", "Redis has lost it in a fail-over")
                .cause()
                .hasMessageContaining("Redis has lost it in a fail-over");
    }

    @Test
    void aSecondCallInATransactionReentersTheLock() throws Exception {
        start(1);
        String text = handedOver("a");

        new TransactionTemplate(new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")))
                .executeWithoutResult(transaction -> {
                    Exchange first = take("", text);
                    Exchange second = take("", text);

                    assertHolds(first, true);
                    assertHolds(second, false);
                    assertThat(token(second)).isEqualTo(token(first));
                });

        member.awaitFree("a");
    }

    @Test
    void theNextHandoverMendsTheChainAndClearsTheHeader() throws Exception {
        start(1);
        member.context.addRoutes(TestRoutes.of(
                r -> r.from("direct:relay").to(STEP + "&handoverHeader=").to("redlock:a?operation=handover")));
        String text = spent("a");

        Message relayed = member.template()
                .request("direct:relay", exchange -> exchange.getMessage().setBody(text))
                .getMessage();

        assertThat(relayed.getHeaders()).doesNotContainKey(RedlockConstants.ADOPTED);
        assertHolds(take("", relayed.getHeader(HEADER, String.class)), true);
    }

    @Test
    void aWaiterKeepsTheRestOfTheBacklogInItsSource() throws Exception {
        start(1);
        String text = spent("a");
        nodes.get(0).kill();
        ProducerTemplate sender = member.template();
        IntConsumer send = item -> sender.sendBodyAndHeader("seda:take", item, HEADER, text);
        AtomicInteger heldBack = engineOf(member.component()).counters().heldBack();
        send.accept(0);
        await().until(() -> heldBack.get() == 1);

        IntStream.range(0, 10).forEach(send);

        SedaEndpoint queue = member.context.getEndpoint("seda:take", SedaEndpoint.class);
        await().during(Duration.ofMillis(300)).until(() -> queue.getQueue().size() == 10);
        queue.purgeQueue();
        member.component().stop();
    }
}
