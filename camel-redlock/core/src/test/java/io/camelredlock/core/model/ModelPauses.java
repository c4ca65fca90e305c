// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.internal.pause.PauseLine;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Command;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The list of pauses on a model server. */
final class ModelPauses {

    private final Map<String, PauseLine> lines = new TreeMap<>();

    ModelPauses copy() {
        ModelPauses copy = new ModelPauses();
        copy.lines.putAll(lines);
        return copy;
    }

    Answer run(Command command) {
        command.tokens().stream()
                .skip(1)
                .map(token -> PauseLine.parse(token.value()).orElseThrow())
                .forEach(
                        line -> lines.merge(line.pause().name(), line, (old, offer) -> offer.beats(old) ? offer : old));
        List<String> texts = lines.values().stream().map(PauseLine::text).toList();
        String digest = texts.toString();
        boolean isKnown = digest.equals(command.tokens().get(0).value());
        return Answer.standing(Stream.concat(Stream.of(digest), isKnown ? Stream.empty() : texts.stream())
                .map(word -> new Answer.Member(word, -1))
                .toList());
    }
}
