// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.model.VirtualTime;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.MarkAction;
import io.camelredlock.core.spi.Outcome;
import io.camelredlock.core.spi.Token;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.fixture.Conversation;
import io.camelredlock.jedis.fixture.PassiveSession;
import io.camelredlock.jedis.internal.connection.NodeSettings;
import io.camelredlock.jedis.internal.script.Scripts;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;

/**
 * The model server and a real one give the same answers to random commands on marks. Time passes in whole hours, by
 * ageing the stored keys, and every limit lies between two hours, so the real clock decides nothing. The policy
 * changes now and then, so marks with and without an expiry meet.
 */
@Tag("servers")
class MarksAgainstRedisIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    private static final int STEPS = Integer.getInteger("model.steps", 1_000);
    private static final int STEPS_PER_SWEEP = 10;
    private static final int STEPS_PER_POLICY = 2 * STEPS_PER_SWEEP;
    private static final long SEED = Long.getLong("model.seed", 1);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration LONGEST = Duration.ofMinutes(90);
    private static final long[] NUMBERS = {0, 9, 10, Long.MAX_VALUE - 1, Long.MAX_VALUE};

    /** Moves ends, expiries, counters, and the counters inside marks back by the given time. */
    private static final String AGE = """
            for _, key in ipairs(redis.call('ZRANGE', 'redlock-node:mark-ends', 0, -1)) do
              redis.call('ZINCRBY', 'redlock-node:mark-ends', -ARGV[1], key)
            end
            for _, key in ipairs(redis.call('KEYS', 'redlock-done:*')) do
              local left = redis.call('PTTL', key)
              local value = string.gsub(redis.call('GET', key), '^[1-9]%d*', function(time)
                return string.format('%.0f', time - ARGV[1])
              end)
              if left < 0 then redis.call('SET', key, value)
              elseif left > ARGV[1] + 0 then redis.call('SET', key, value, 'PX', left - ARGV[1])
              else redis.call('DEL', key) end
            end""";

    private final Random random = new Random(SEED);
    private final ModelServer model = new ModelServer(new VirtualTime(), "model");

    @Test
    void theSameCommandsGetTheSameAnswers(RedisNodes nodes) {
        assertThat(compare(nodes.get(0), Scripts::of)).as("marks found").isGreaterThan(STEPS / 4);
    }

    @Tag("thorough")
    @ParameterizedTest(name = "{0} -> {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            found and isHigher(found, number) and found or number | number
            "#number > #other or #number == #other and number > other" | number > other
            "#number == #other and number > other"   | number + 0 > other + 0
            if writtenUnder == counter then          | if writtenUnder then
            value == FORGOTTEN or math.abs           | math.abs
            or math.abs(now - counter) < longestTtl  | ""
            math.abs(now - counter) < longestTtl     | counter ~= '0'
            action == 'WRITE' or not wasJustDeleted  | not wasJustDeleted
            life > left or isSwept                   | isSwept
            or isSwept and hasExpiry                 | ""
            if isSwept and tonumber                  | if tonumber
            life), markKey))                         | retention), markKey))
            call('SET', markKey, value)              | ""
            or now) - now, false                     | or now) * 0, false
            elseif left == -1 then                   | elseif false then
            math.max(1, now - counter)               | 1
            < retention / 2                          | < retention
            math.max(retention, left)                | retention
            == (redis.pcall('GET', markCounterKey) or '0') | ""
            ' marked %.0f', left                     | ' marked %.0f', 2 * left
            """)
    void aFaultInTheScriptMakesTheAnswersDiffer(String right, String wrong, RedisNodes nodes) {
        assertThat(Scripts.of(Verb.MARK).source() + Scripts.of(Verb.ACQUIRE).source())
                .containsOnlyOnce(right);

        assertThatThrownBy(() -> compare(
                        nodes.get(0),
                        verb -> new Scripts.Script(Scripts.of(verb).source().replace(right, wrong))))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("step ")
                .hasMessageNotContaining(Outcome.FAILED.name());
    }

    /** Returns how many commands found a mark. */
    private int compare(RedisNode redis, Function<Verb, Scripts.Script> lua) {
        redis.flush();
        redis.command("CONFIG", "SET", "maxmemory", "100mb");
        model.longest(LONGEST);
        NodeSettings settings = new NodeSettings(
                JedisOptions.builder().nodes(redis.address()).build(),
                RedlockOptions.builder().ttl(LONGEST).build(),
                Runnable::run,
                Conversation.TICKER);
        int found = 0;
        try (PassiveSession session = new PassiveSession(settings, lua);
                Jedis control = redis.jedis()) {
            for (int step = 0; step < STEPS; step++) {
                if (step % STEPS_PER_POLICY == 0) {
                    String policy = step / STEPS_PER_POLICY % 2 == 0 ? "noeviction" : "volatile-lru";
                    control.configSet("maxmemory-policy", policy);
                    model.stats().policy(policy);
                }
                if (step % STEPS_PER_SWEEP == 0) {
                    session.sweep();
                }
                found += batch(session, "seed " + SEED + " step " + step);
                grant(session, "seed " + SEED + " step " + step);
                if (random.nextInt(3) == 0) {
                    control.eval(AGE, 0, Long.toString(HOUR.toMillis()));
                    model.stepClock(HOUR);
                }
            }
        }
        return found;
    }

    private int batch(PassiveSession session, String where) {
        Duration retention = Duration.ofMinutes(random.nextBoolean() ? 160 : 400);
        // Commands of different resources may overtake each other, so a clearing goes alone.
        List<Command> commands = random.nextInt(8) == 0
                ? List.of(command(MarkAction.CLEAR, retention))
                : Stream.generate(() -> command(action(), retention))
                        .limit(1 + random.nextInt(3))
                        .toList();
        List<Answer> answers = session.ask(commands, false);
        int found = 0;
        for (int i = 0; i < commands.size(); i++) {
            Answer real = answers.get(i);
            Answer modelled = model.execute(commands.get(i));
            assertThat(real.outcome()).as("%s: %s", where, real.reason()).isEqualTo(Outcome.OK);
            assertThat(real.fences()).as("%s: %s", where, commands.get(i)).isEqualTo(modelled.fences());
            assertThat(hoursSinceClear(real)).as(where).isEqualTo(hoursSinceClear(modelled));
            found += real.fences().size();
        }
        return found;
    }

    private static long hoursSinceClear(Answer read) {
        return read.remainingMillis() < 0 ? -1 : Math.round((double) read.remainingMillis() / HOUR.toMillis());
    }

    /** A grant shows the same mark as the model's, with the same time left. */
    private void grant(PassiveSession session, String where) {
        List<Resource> work = List.of(new Resource(Resource.Space.ONCE, "a:k:0"));
        List<Token> token = List.of(new Token("a".repeat(40)));
        Command acquire = new Command(Verb.ACQUIRE, work, token, 60_000, List.of(0L), "member");
        Command release = new Command(Verb.RELEASE, work, token, 60_000, List.of(), "member");

        Answer real = session.ask(List.of(acquire, release), false).get(0);
        Answer modelled = model.execute(acquire);
        model.execute(release);

        assertThat(real.outcome()).as("%s: %s", where, real.reason()).isEqualTo(Outcome.GRANTED);
        assertThat(real.reason().equals(Answer.MARKED))
                .as(where)
                .isEqualTo(modelled.reason().equals(Answer.MARKED));
        assertThat(modelled.remainingMillis() - real.remainingMillis())
                .as(where)
                .isBetween(-1_000L, 300_000L);
    }

    private MarkAction action() {
        return switch (random.nextInt(15)) {
            case 0 -> MarkAction.FORGET;
            case 1, 2, 3 -> MarkAction.COPY;
            case 4, 5, 6 -> MarkAction.WRITE;
            default -> MarkAction.READ;
        };
    }

    private Command command(MarkAction action, Duration retention) {
        String name =
                (random.nextBoolean() ? "a" : "b") + (action == MarkAction.CLEAR ? "" : ":k:" + random.nextInt(2));
        return new Command(
                Verb.MARK,
                List.of(new Resource(Resource.Space.MARK, name)),
                List.of(),
                retention.toMillis(),
                action.with(NUMBERS[random.nextInt(NUMBERS.length)]),
                "member");
    }
}
