// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.model.VirtualTime;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Outcome;
import io.camelredlock.core.spi.Token;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.fixture.Conversation;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.jedis.fixture.PassiveSession;
import io.camelredlock.jedis.internal.connection.NodeSettings;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The script of the roll gives the same answers as its model in the simulation, and other answers if one of its rules
 * is broken (S-P1).
 */
@Tag("servers")
final class RollScriptIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = Engines.nodes(1);

    private static final List<Resource> ROLL = List.of(new Resource(Resource.Space.MEMBERS, "roll"));

    private final SplittableRandom random = new SplittableRandom(1);
    private long stamp;

    @Test
    void randomCallsGetTheSameAnswers(RedisNodes nodes) {
        compare(nodes.get(0), Scripts.of(Verb.ROLL));
    }

    @ParameterizedTest(name = "{0} -> {1}")
    @CsvSource(delimiter = '|', textBlock = """
            request.marker ~= marker                   | false
            entryMarker ~= marker or name              | name
            roll.ownNumber >= request.callNumber + 0   | false
            if not roll.ownNumber and                  | if false and
            score <= (request.removableUpTo[name] or 0) | request.removableUpTo[name]
            math.max(roll.top, score)                  | roll.top
            keepsText and #roll.dropped == 1           | keepsText
            keepsText and #roll.dropped == 1           | #roll.dropped == 1
            scoreOf('stamp') == request.knownStamp     | true
            number < request.callNumber + 0            | true
            """)
    void aFaultInTheScriptMakesTheAnswersDiffer(String right, String wrong, RedisNodes nodes) {
        assertDetected(right, wrong, script -> compare(nodes.get(0), script));
    }

    @Test
    void eachLineKeepsTheDateOfItsLatestCall(RedisNodes nodes) {
        checkDates(nodes.get(0), Scripts.of(Verb.ROLL));
    }

    @ParameterizedTest(name = "{0} -> {1}")
    @CsvSource(delimiter = '|', textBlock = """
            dates[entry] or now, now | now, now
            dates[entry] or now, now | dates[entry] or 0, now
            dates[entry] or now, now | dates[entry] or now
            .. number                | .. 1
            date ~= dates[entry]     | name == request.name
            pairs(dates)             | pairs({})
            """)
    void aFaultInTheScriptGivesWrongDates(String right, String wrong, RedisNodes nodes) {
        assertDetected(right, wrong, script -> checkDates(nodes.get(0), script));
    }

    private static void assertDetected(String right, String wrong, Consumer<Scripts.Script> check) {
        String source = Scripts.of(Verb.ROLL).source();
        assertThat(source).containsOnlyOnce(right);

        assertThatThrownBy(() -> check.accept(new Scripts.Script(source.replace(right, wrong))))
                .isInstanceOf(AssertionError.class)
                .hasMessageNotContaining("FAILED");
    }

    /** A stored roll may have lines without a date, with an outdated one, and dates without a line (S-P7). */
    private static void checkDates(RedisNode redis, Scripts.Script script) {
        String marker = "data:run:stream:1";
        String key = "redlock-node:roll";
        try (PassiveSession session = onEmptyServer(redis, script)) {
            redis.command("SET", "redlock-node:marker", marker);
            Map.of("silent", "1", "undated", "1", "rewritten", "2", "ahead", "1")
                    .forEach((name, number) ->
                            redis.command("ZADD", key, number, marker + " " + name + " member admitted"));
            Map.of("silent", "7", "rewritten", "7", "removed", "7", "ahead", "9e14")
                    .forEach((name, date) -> redis.command("ZADD", key, date, marker + " date " + name + ":1"));
            List<Token> words =
                    Stream.of(marker, "own", "member waiting").map(Token::new).toList();

            Answer answer = session.ask(
                            List.of(new Command(Verb.ROLL, ROLL, words, 0, List.of(1L, 0L, 0L, 0L), "member")), false)
                    .get(0);

            assertThat(answer.outcome()).isEqualTo(Outcome.OK);
            long now = answer.evidence().clock().nodeMillis();
            Map<String, Long> stored = storedDates(redis, key);
            assertThat(stored)
                    .isEqualTo(Map.of(
                            "silent:1",
                            7L,
                            "undated:1",
                            now,
                            "rewritten:2",
                            now,
                            "ahead:1",
                            now,
                            "own:1",
                            now,
                            "since:1",
                            now));
            stored.forEach((call, date) ->
                    assertThat(answer.members()).contains(new Answer.Member(call.split(":", -1)[0], date)));
        }
    }

    private static Map<String, Long> storedDates(RedisNode redis, String key) {
        return redis.ask(jedis -> jedis.zrangeWithScores(key, 0, -1)).stream()
                .filter(entry -> entry.getElement().contains(" date "))
                .collect(Collectors.toMap(
                        entry -> entry.getElement().split(" ", -1)[2], entry -> (long) entry.getScore()));
    }

    private static PassiveSession onEmptyServer(RedisNode redis, Scripts.Script script) {
        NodeSettings settings = new NodeSettings(
                Engines.at(redis.address()).build(), RedlockOptions.defaults(), Runnable::run, Conversation.TICKER);
        redis.flush();
        return new PassiveSession(settings, verb -> script);
    }

    private void compare(RedisNode redis, Scripts.Script script) {
        ModelServer model = new ModelServer(new VirtualTime(), "model");
        try (PassiveSession session = onEmptyServer(redis, script)) {
            for (int data = 0; data < 10; data++) {
                model.mark(model.check().incarnation(), "data" + data);
                String marker = model.check().incarnation().marker();
                redis.command("SET", "redlock-node:marker", marker);
                for (int step = 0; step < 60; step++) {
                    List<Command> calls = List.of(call(marker, step), call(marker, step));
                    List<Answer> modelled = calls.stream().map(model::execute).toList();
                    assertThat(session.ask(calls, false))
                            .map(RollScriptIT::gist)
                            .isEqualTo(modelled.stream().map(RollScriptIT::gist).toList());
                    modelled.stream()
                            .flatMap(answer -> answer.members().stream())
                            .filter(entry -> entry.id().equals("stamp"))
                            .forEach(entry -> stamp = entry.remainingMillis());
                }
            }
        }
    }

    private Command call(String marker, int step) {
        List<String> words = new ArrayList<>(List.of(
                random.nextInt(8) == 0 ? "outdated" : marker,
                name(),
                random.nextInt(6) == 0 ? "" : "müller signed n" + random.nextInt(6) / 5));
        List<Long> numbers = new ArrayList<>(
                List.of(step + random.nextLong(1, 6), random.nextLong(1_000_000_000_000L), random.nextLong(2)));
        if (random.nextInt(3) == 0) {
            words.add(name());
            numbers.add(step + 1L);
        }
        numbers.add(random.nextBoolean() ? stamp : 0);
        return new Command(Verb.ROLL, ROLL, words.stream().map(Token::new).toList(), 0, numbers, "member");
    }

    private String name() {
        return "n" + random.nextInt(4);
    }

    private static List<Object> gist(Answer answer) {
        // The two clocks differ, so only the presence of a date is compared.
        Set<Object> entries = answer.members().stream()
                .map(entry -> entry.id().matches("n\\d|since") ? entry.id() : entry)
                .collect(Collectors.toSet());
        return List.of(answer.outcome(), answer.reason(), entries);
    }
}
