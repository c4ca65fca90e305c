// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.camelredlock.jedis.internal.script.Scripts;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The model server, on which simulation rests, gives the same answers as a real one to the same commands, whatever happens to the
 * keys in between. {@code -Dmodel.steps=N} for more, {@code -Dmodel.seed=S} for others.
 */
@Tag("servers")
class ModelAgainstRedisIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(
            RedisNodes.builder().nodes(1).arguments("--maxmemory", "100mb", "--maxmemory-policy", "volatile-lru"));

    private static final int STEPS = Integer.getInteger("model.steps", 5_000);
    private static final long SEED = Long.getLong("model.seed", 20_261_130);

    /** A run ends before the real clock can make the expiries of two keys coincide. */
    private static final int STEPS_PER_EPISODE = 500;

    /** Grants that span the turn of an hour take no short cut, so faults in that short cut would go unnoticed. */
    private static final Duration END_OF_HOUR = Duration.ofMinutes(1);

    @Test
    void theSameCommandsGetTheSameAnswers(RedisNodes nodes) {
        List<RandomSteps> episodes = compare(nodes.get(0), Scripts::of);

        assertThat(sum(episodes, RandomSteps::granted)).as("grants").isGreaterThan(STEPS / 50);
        assertThat(sum(episodes, RandomSteps::adopted)).as("adoptions").isGreaterThan(STEPS / 100);
        assertThat(sum(episodes, RandomSteps::vanished))
                .as("answers that report a vanished key")
                .isGreaterThan(STEPS / 100);
        assertThat(sum(episodes, RandomSteps::shared))
                .as("commands in shared calls")
                .isGreaterThan(STEPS / 10);
        assertThat(sum(episodes, RandomSteps::renewed)).as("renewals").isGreaterThan(STEPS / 100);
    }

    @ParameterizedTest(name = "{0}: {1} -> {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            ACQUIRE | token, 'PX', ttl                  | token, 'PX', 2 * ttl
            ACQUIRE | 'NX', 'PX'                        | 'PX'
            ACQUIRE | (meta[2] or '0') == '0'           | true
            ACQUIRE | if unreleased > 0 then            | if false then
            ACQUIRE | wanted > counter and wanted       | wanted
            ACQUIRE | key + keysEach, arg + argsEach    | key + keysEach, arg
            EXTEND  | not isGiven(values[j], from)      | not values[j]
            EXTEND  | call('GET', own) == ARGV[arg + argsEach] | (isRenewal or call('GET', own) == ARGV[arg + argsEach])
            EXTEND  | and call('GET', own) ==           | and call('PEXPIRE', own, ttl) and call('GET', own) ==
            EXTEND  | call('HSET', name, 'x', ends)     | 0
            EXTEND  | floors[key / keysEach * size + j] | floors[j]
            MINT    | math.max(ttl + 0, call('PTTL', own)) | ttl + 0
            ADOPT   | lost(size + 2)                    | lost(size + 1)
            HEAL    | values[j] and 0 or meta.ends      | 0
            RELEASE | if isGiven(value, 1) then         | if value then
            RELEASE | name, 'm', 'x', ARGV[8] == '1' and 'v' or 'x' | name, 'm'
            RELEASE | 'm', '', 'x', '0'                 | 'm', ''
            RELEASE | meta[1] and not meta[2]           | meta[1]
            RELEASE | call('PEXPIRE', name, ARGV[8 + j]) | do end
            RELEASE | floor .. without(entries, id, token) | floor
            RELEASE | floor .. without(entries, id, token) | floor .. entries
            ACQUIRE | counter > lowest and counter or lowest | counter
            ACQUIRE | fence .. entries                  | floor .. entries
            ACQUIRE | call('PEXPIRE', name, life)       | do end
            ACQUIRE | (since or meta[3]) and ends       | since and ends
            ACQUIRE | (since or meta[3]) and ends       | meta[3] and ends
            ACQUIRE | not string.find(entries, id, 1, true) | true
            ACQUIRE | if id and not meta[1] then        | if false then
            ACQUIRE | if latest then                    | if false then
            MINT    | isHigher and counter or floor     | floor
            EXTEND  | elseif since then                 | elseif false then
            EXTEND  | meta.isRestored and unreleased > 0 | false
            ADOPT   | without(entries, id, values[j])   | entries
            INSPECT | math.max(unreleased, metas[j].ends) | unreleased
            FORCE   | hasVanished(meta) and 0 or ends   | 0
            """)
    void aFaultInAScriptMakesTheAnswersDiffer(Verb verb, String right, String wrong, RedisNodes nodes) {
        String source = Scripts.of(verb).source();
        assertThat(source).containsOnlyOnce(right);
        Scripts.Script mutant = new Scripts.Script(source.replace(right, wrong));
        await().pollDelay(Duration.ZERO)
                .atMost(END_OF_HOUR.multipliedBy(2))
                .until(() ->
                        Instant.now().plus(END_OF_HOUR).atOffset(ZoneOffset.UTC).getMinute() > 0);

        assertThatThrownBy(() -> compare(nodes.get(0), each -> each == verb ? mutant : Scripts.of(each)))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("model:")
                .hasMessageNotContaining(Outcome.FAILED.name());
    }

    private static List<RandomSteps> compare(RedisNode redis, Function<Verb, Scripts.Script> lua) {
        redis.command("SET", "cached", "value", "EX", "600");
        assertThat(redis.evict()).isPositive();
        List<RandomSteps> episodes = new ArrayList<>();
        for (int done = 0; done < STEPS; done += STEPS_PER_EPISODE) {
            redis.flush();
            long seed = SEED + done;
            try (ModelAndRedis both = new ModelAndRedis(redis, lua)) {
                RandomSteps steps = new RandomSteps(both, new Random(seed));
                episodes.add(steps);
                steps.keepUnreleasedEnd("seed " + seed);
                for (int step = 0; step < STEPS_PER_EPISODE; step++) {
                    steps.next("seed " + seed + " step " + step);
                }
            }
        }
        return episodes;
    }

    private static int sum(List<RandomSteps> episodes, ToIntFunction<RandomSteps> count) {
        return episodes.stream().mapToInt(count).sum();
    }
}
