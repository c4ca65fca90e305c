// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import static io.camelredlock.jedis.fixture.Conversation.acquire;
import static io.camelredlock.jedis.fixture.Conversation.inspect;
import static io.camelredlock.jedis.fixture.Conversation.release;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.ClockSample;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Outcome;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.fixture.Conversation;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.jedis.fixture.SingleNodeFixture;
import io.camelredlock.jedis.internal.connection.NodeConnection;
import io.camelredlock.jedis.internal.connection.NodeSettings;
import io.camelredlock.jedis.internal.data.DataLossCheck;
import io.camelredlock.jedis.internal.options.NodeAddress;
import io.camelredlock.jedis.internal.script.ScriptCalls;
import io.camelredlock.jedis.internal.script.Scripts;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A node writes further commands while it waits for replies, and keeps their order. */
@Tag("servers")
@Tag("thorough")
class PipelineIT extends SingleNodeFixture {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    @Test
    void aCommandDoesNotWaitForTheReplyToThePreviousOne() {
        FaultProxy proxy = newProxy();
        Conversation conversation = converse(Engines.options().nodes(proxy.address()));
        conversation.awaitOk();
        proxy.delay(Duration.ofMillis(100));

        // A periodic check may come between the two commands, so the test tries again.
        Engines.await().untilAsserted(() -> {
            long written = redis.calls("hmget");
            CompletableFuture<Answer> first = conversation.send(inspect("first"));
            Engines.await().pollInterval(Duration.ofMillis(1)).until(() -> redis.calls("hmget") > written);
            long sentNanos =
                    conversation.askInFull(inspect("second")).evidence().clock().sentNanos();

            ClockSample before = Conversation.await(first).evidence().clock();
            assertThat(sentNanos).isStrictlyBetween(before.sentNanos(), before.receivedNanos());
        });
    }

    @Test
    void aNodeThatAlwaysHasWritesInFlightStillChecksItsServerAndTheOtherMembers() {
        FaultProxy proxy = newProxy();
        Conversation conversation = converse(
                Engines.options().nodes(proxy.address()),
                RedlockOptions.builder()
                        .ttl(Duration.ofSeconds(2))
                        .maxTtl(Duration.ofSeconds(2))
                        .build());
        conversation.awaitOk();
        proxy.delay(Duration.ofMillis(10));
        int checks = conversation.observed().size();
        long comparisons = redis.calls("zadd");

        IntStream.range(0, 100).forEach(caller -> keepAsking(conversation));

        Engines.await()
                .until(() -> conversation.observed().size() >= checks + 2 && redis.calls("zadd") >= comparisons + 2);
    }

    @Test
    void aReleaseThatOvertakesAForgottenScriptInALaterWriteIsRepeatedBehindIt() {
        redis.command("SCRIPT", "FLUSH");
        redis.command("SCRIPT", "LOAD", Scripts.of(Verb.RELEASE).source());
        List<Outcome> outcomes = new ArrayList<>();
        withPipeline(pipeline -> {
            pipeline.write(List.of(new Call(acquire("job", MINE), answer -> outcomes.add(answer.outcome()))));

            pipeline.run(List.of(new Call(release("job", MINE), answer -> outcomes.add(answer.outcome()))));
        });

        assertThat(redis.calls("eval")).as("repeated calls").isGreaterThanOrEqualTo(2);
        assertThat(outcomes).containsExactlyInAnyOrder(Outcome.GRANTED, Outcome.OK);
        assertThat(redis.get("redlock:job")).isEmpty();
    }

    /** A standby renews its entries in its group and among the standbys at the same time. */
    @Test
    void oneWriteRegistersAMemberInTwoGroups() {
        List<Answer> answers = new ArrayList<>();
        List<Call> calls = Stream.of("group:a", "group:b")
                .map(group -> List.of(new Resource(Resource.Space.MEMBERS, group)))
                .map(group ->
                        new Call(new Command(Verb.STAND, group, List.of(), 60_000, List.of(), "me"), answers::add))
                .toList();

        withPipeline(pipeline -> pipeline.run(calls));

        assertThat(answers).extracting(Answer::outcome).containsExactly(Outcome.OK, Outcome.OK);
        assertThat(redis.command("EXISTS", "redlock-node:group:a", "redlock-node:group:b"))
                .hasToString("2");
    }

    private void withPipeline(Consumer<Pipeline> use) {
        JedisOptions options = Engines.options().nodes(redis.address()).build();
        NodeSettings settings =
                new NodeSettings(options, RedlockOptions.defaults(), Runnable::run, Conversation.TICKER);
        try (NodeConnection connection = new NodeConnection(NodeAddress.parse("nodes", redis.address()), options)) {
            connection.open();
            use.accept(new Pipeline(
                    connection, new ScriptCalls(settings), new DataLossCheck(settings), new EngineNotifier("node")));
        }
    }

    /** Ends when the node refuses the call, as it does once it is closed. */
    private static void keepAsking(Conversation conversation) {
        conversation.node().submit(new Call(inspect("job"), answer -> keepAsking(conversation)));
    }
}
