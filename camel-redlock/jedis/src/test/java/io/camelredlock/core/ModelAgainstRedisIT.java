// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.camelredlock.core.spi.Outcome;
import io.camelredlock.core.spi.Verb;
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
 * The model server, on which simulation rests, gives the same answers as a real one to the same commands, whatever
 * happens to the keys in between. {@code -Dmodel.steps=N} for more, {@code -Dmodel.seed=S} for others.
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
    @Tag("thorough")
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

    @Test
    void theAnswersAreAlsoTheSameWithoutFencing(RedisNodes nodes) {
        List<RandomSteps> episodes = compare(nodes.get(0), Scripts::of, STEPS / 10, false);

        assertThat(sum(episodes, RandomSteps::granted)).as("grants").isGreaterThan(STEPS / 500);
    }

    @Tag("thorough")
    @ParameterizedTest(name = "{0}: {1} -> {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            ACQUIRE | token, 'PX', ttl                  | token, 'PX', 2 * ttl
            ACQUIRE | 'NX', 'PX'                        | 'PX'
            ACQUIRE | (grantEnd or '0') == '0'          | true
            ACQUIRE | followsUnreleased and metas[j].counter or | false or
            ACQUIRE | wanted > counter and wanted       | wanted
            ACQUIRE | keysEach, argumentsBefore + argumentsEach | keysEach, argumentsBefore
            EXTEND  | not isAmongArguments(owners[j], tokensAt) | not owners[j]
            EXTEND  | if call('GET', lock) ~= token     | if not isRenewal and call('GET', lock) ~= token
            EXTEND  | if call('GET', lock) ~=           | call('PEXPIRE', lock, ttl) if call('GET', lock) ~=
            EXTEND  | call('HSET', meta, GRANT_END, newEnd) | 0
            EXTEND  | fences[resourcesBefore + j]       | fences[j]
            MINT    | math.max(ttl + 0, call('PTTL', key)) | ttl + 0
            ADOPT   | refuseUnlessOwner(giversTokensAt) | refuseUnlessOwner(newTokenAt)
            HEAL    | owners[j] and 0 or meta.grantEnd  | 0
            RELEASE | if isOurToken(owner) then         | if owner then
            RELEASE | HOLDER, GRANT_END, endsTerm and UNRELEASED_END or GRANT_END | HOLDER
            RELEASE | HOLDER, '', GRANT_END, '0'        | HOLDER, ''
            RELEASE | counter and not unreleasedEnd     | counter
            RELEASE | call('PEXPIRE', meta, life)       | do end
            RELEASE | floor .. withoutEntry(entries, id, token) | floor
            RELEASE | floor .. withoutEntry(entries, id, token) | floor .. entries
            ACQUIRE | counter > floor and counter or floor | counter
            ACQUIRE | fence .. entries                  | storedFloor .. entries
            ACQUIRE | call('PEXPIRE', meta, metaLife)   | do end
            ACQUIRE | sealedSince or storedUnreleasedEnd | storedUnreleasedEnd
            ACQUIRE | string.find(entries, id, 1, true) | false
            ACQUIRE | if id and not counter then        | if false then
            ACQUIRE | if newSince then                  | if false then
            MINT    | raisesFloor and counter or floor  | floor
            EXTEND  | withoutEntry(entries, id, token) .. id .. token .. ':' .. newEnd | entries
            EXTEND  | meta.isRestored and unreleasedEnd > 0 | false
            ADOPT   | withoutEntry(entries, id, owners[j]) | entries
            INSPECT | math.max(unrecordedEnd, metas[j].grantEnd) | unrecordedEnd
            RESUME  | meta.counter == fenceOf(j)        | true
            RESUME  | metas[j].grantEnd + 2 >= now | false
            RECLAIM | (owners[j] and 1 or 0)            | 0
            FORCE   | hasVanished(meta) and 0 or grantEnd | 0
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
        return compare(redis, lua, STEPS, true);
    }

    private static List<RandomSteps> compare(
            RedisNode redis, Function<Verb, Scripts.Script> lua, int allSteps, boolean hasFencing) {
        redis.command("SET", "cached", "value", "EX", "600");
        assertThat(redis.evict()).isPositive();
        List<RandomSteps> episodes = new ArrayList<>();
        for (int done = 0; done < allSteps; done += STEPS_PER_EPISODE) {
            redis.flush();
            long seed = SEED + done;
            try (ModelAndRedis both = new ModelAndRedis(redis, lua, hasFencing)) {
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
