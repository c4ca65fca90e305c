// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.internal.pause.PauseLine;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Token;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.jedis.fixture.PassiveSession;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The script and Java agree on which lines are valid, and on which of two wins. */
@Tag("servers")
final class PausesScriptIT {

    private static final String KEY = "redlock-node:pauses";
    private static final List<String> DAMAGE = List.of(
            " ",
            "%",
            "%4",
            "%41",
            "+",
            "-",
            "0",
            "e",
            "ä",
            "\r",
            "\t",
            "\0",
            "\177",
            "9".repeat(14),
            "9".repeat(15),
            "");

    @RegisterExtension
    static final RedisNodesExtension REDIS = Engines.nodes(1);

    private final Random random = new Random(1);

    @Test
    void theScriptKeepsTheLineThatJavaChooses(RedisNodes nodes) {
        List<String> stored = new ArrayList<>(List.of("a damaged\rline of another name"));
        List<String> winners = new ArrayList<>(stored);
        List<Token> words = new ArrayList<>(List.of(new Token("-")));
        for (int name = 0; name < 5_000; name++) {
            String old = name + " " + (random.nextBoolean() ? fields() : damaged(fields()));
            PauseLine offer = PauseLine.parse(name + " " + fields()).orElseThrow();
            stored.add(old);
            words.add(new Token(offer.text()));
            winners.add(PauseLine.parse(old)
                    .filter(valid -> valid.beats(offer))
                    .orElse(offer)
                    .text());
        }
        nodes.get(0).command("SET", KEY, String.join("\n", stored));

        try (PassiveSession session =
                new PassiveSession(Engines.at(nodes.addresses()).build(), RedlockOptions.defaults())) {
            List<String> answer = ask(session, words);
            assertThat(answer.stream().skip(1).sorted())
                    .isEqualTo(winners.stream().sorted().toList());

            words.set(0, new Token(answer.get(0)));
            assertThat(ask(session, words)).as("an unchanged list").containsExactly(answer.get(0));
        }
    }

    private static List<String> ask(PassiveSession session, List<Token> words) {
        List<Resource> list = List.of(new Resource(Resource.Space.MEMBERS, "pauses"));
        return session.ask(new Command(Verb.PAUSES, list, words, 0, List.of(), "me")).members().stream()
                .map(Answer.Member::id)
                .toList();
    }

    private String fields() {
        return String.join(
                " ",
                any(List.of("9", "09", "10", "999999999999998", "999999999999999")),
                any(List.of("paused", "resumed")),
                "1 0",
                any(List.of("", "a", "B")),
                any(List.of("", "a", "a%0A", "a later%")));
    }

    private String damaged(String fields) {
        int at = random.nextInt(fields.length());
        return fields.substring(0, at) + any(DAMAGE) + fields.substring(at + random.nextInt(2));
    }

    private String any(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
