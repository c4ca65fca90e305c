// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import static io.camelredlock.jedis.fixture.Conversation.acquire;
import static io.camelredlock.jedis.fixture.Conversation.extend;
import static io.camelredlock.jedis.fixture.Conversation.release;
import static io.camelredlock.jedis.fixture.Conversation.token;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Outcome;
import io.camelredlock.core.spi.Token;
import io.camelredlock.jedis.fixture.RecordedBatch;
import io.camelredlock.jedis.internal.script.Scripts;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands of one write share script calls, and each gets the answer that it would get alone. */
@Tag("servers")
class SharedCallsIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    private RedisNode redis;

    @BeforeEach
    void loadScripts(RedisNodes nodes) {
        redis = nodes.get(0);
        Scripts.all()
                .forEach(script -> redis.command("SCRIPT", "LOAD", new String(script.text(), StandardCharsets.UTF_8)));
    }

    @Test
    void aHundredCommandsShareOneCall() {
        long before = redis.calls("evalsha");

        List<Answer> answers = run(IntStream.range(0, 150)
                .boxed()
                .flatMap(i -> Stream.of(
                        acquire("job" + i, token(i)), extend("job" + i, token(i), 0), release("job" + i, token(i))))
                .toArray(Command[]::new));

        assertThat(answers).extracting(Answer::outcome).containsOnly(Outcome.GRANTED, Outcome.OK);
        assertThat(redis.calls("evalsha") - before).isEqualTo(6);
        assertThat(redis.keys("redlock:*")).isEmpty();
    }

    @Test
    void commandsForOneLockKeepTheirOrder() {
        Random random = new Random(1);
        Map<String, Token> holders = new HashMap<>();
        Command[] commands = new Command[500];
        Outcome[] expected = new Outcome[commands.length];
        for (int i = 0; i < commands.length; i++) {
            String lock = "job" + random.nextInt(20);
            Token holder = holders.getOrDefault(lock, token(i));
            int verb = random.nextInt(3);
            if (verb == 0) {
                commands[i] = acquire(lock, token(i));
                expected[i] = holders.putIfAbsent(lock, token(i)) == null ? Outcome.GRANTED : Outcome.HELD;
            } else {
                commands[i] = verb == 1 ? extend(lock, holder, 0) : release(lock, holder);
                expected[i] =
                        (verb == 1 ? holders.get(lock) : holders.remove(lock)) == null ? Outcome.LOST : Outcome.OK;
            }
        }

        assertThat(run(commands)).extracting(Answer::outcome).containsExactly(expected);
    }

    @Test
    void eachLeaseGetsItsOwnCounterAndEvidence() {
        long fence = run(acquire("a", token(1)), acquire("b", token(2)))
                .get(0)
                .fences()
                .get(0);
        redis.command("DEL", "redlock:b");

        List<Answer> taken = run(acquire("c", token(3)), acquire("b", token(4)), acquire("a", token(5)));
        List<Answer> kept =
                run(extend("a", token(1), fence), extend("c", token(3), 0), extend("b", token(4), fence + 60_000_000));

        assertThat(taken).extracting(answer -> answer.evidence().vanished()).containsExactly(false, true, false);
        assertThat(kept)
                .extracting(answer -> answer.fences().get(0))
                .containsExactly(fence, taken.get(0).fences().get(0), fence + 60_000_000);
    }

    @ParameterizedTest
    @CsvSource({
        "redlock:bad,RPUSH redlock:bad x,WRONGTYPE",
        "{redlock:bad}:meta,SET {redlock:bad}:meta x,WRONGTYPE",
        "{redlock:bad}:meta,HSET {redlock:bad}:meta c x,counter",
        "none,ACL SETUSER default resetkeys ~redlock-* ~*good*,no permission"
    })
    void anErrorFailsOnlyItsOwnLease(String deleted, String damage, String reason) {
        run(acquire("good1", token(1)), acquire("bad", token(2)));
        redis.command("DEL", deleted);
        String[] words = damage.split(" ", -1);
        redis.command(words[0], Arrays.copyOfRange(words, 1, words.length));
        try {
            List<Answer> taken = run(acquire("bad", token(3)), acquire("good2", token(4)));
            List<Answer> kept =
                    run(extend("good1", token(1), 0), extend("bad", token(2), 0), extend("good2", token(4), 0));
            List<Answer> freed = run(release("good1", token(1)), release("bad", token(2)), acquire("good1", token(5)));

            assertThat(List.of(taken.get(0), kept.get(1)))
                    .allMatch(answer -> answer.reason().contains(reason));
            assertThat(List.of(taken.get(1), freed.get(2)))
                    .extracting(Answer::outcome)
                    .containsOnly(Outcome.GRANTED);
            assertThat(List.of(kept.get(0), kept.get(2), freed.get(0)))
                    .extracting(Answer::outcome)
                    .containsOnly(Outcome.OK);
        } finally {
            redis.command("ACL", "SETUSER", "default", "allkeys");
        }
    }

    @Test
    void aForeignConfigurationRefusesEveryCommand() {
        run(acquire("a", token(1)), acquire("b", token(2)));
        redis.command("SET", "redlock-node:config", "foreign");

        assertThat(run(
                        extend("a", token(1), 0),
                        extend("b", token(2), 0),
                        acquire("c", token(3)),
                        acquire("d", token(4))))
                .extracting(Answer::outcome)
                .containsOnly(Outcome.INELIGIBLE);
    }

    @Test
    void anExtensionRenewsTheConfigurationAndAnOldMetaHash() {
        run(acquire("a", token(1)));
        redis.command("HSET", "{redlock:a}:meta", "x", Long.toString(System.currentTimeMillis() - 3_600_000));
        redis.command("PEXPIRE", "{redlock:a}:meta", "9000");
        redis.command("PEXPIRE", "redlock-node:config", "9000");

        run(extend("a", token(1), 0));

        assertThat(redis.pttl("{redlock:a}:meta"))
                .isGreaterThan(Duration.ofDays(7).toMillis());
        assertThat(redis.pttl("redlock-node:config")).isGreaterThan(9_000);
    }

    private List<Answer> run(Command... commands) {
        RecordedBatch batch = new RecordedBatch(redis.address(), commands);
        batch.run();
        return batch.answers();
    }
}
