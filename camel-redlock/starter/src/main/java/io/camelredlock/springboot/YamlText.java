// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.boot.origin.TextResourceOrigin;

/**
 * Warns of text that YAML has changed, such as {@code no} to {@code false} or {@code 010} to {@code 8}. The changed
 * value stays, because running members use it.
 */
final class YamlText {

    private static final Logger LOG = LoggerFactory.getLogger(YamlText.class);

    /** A scalar without quotes, perhaps after an anchor. */
    private static final Pattern SCALAR = Pattern.compile("(?:&\\S+\\s+)?([^\\s,\\]}]+)");

    private YamlText() {}

    /**
     * Warns if YAML has changed the value of a property whose option is a text. If its file cannot be read, only a
     * whole number passes as unchanged.
     */
    static void check(ConfigurationProperty property) {
        Object value = property.getValue();
        if (!(value instanceof Boolean || value instanceof Number)) {
            return;
        }
        Optional<String> typed = typed(property.getOrigin());
        if (typed.map(value.toString()::equals).orElse(value instanceof Integer || value instanceof Long)) {
            return;
        }
        String name = property.getName().toString();
        boolean isSecret = name.matches(".*redlock\\.[a-z-]*(password|username)");
        LOG.warn(
                "YAML has changed {} {}. Put the value in quotes",
                name,
                isSecret
                        ? "into a number or a boolean"
                        : typed.map(text -> "from " + text + " ").orElse("") + "to " + value);
    }

    private static Optional<String> typed(@Nullable Origin origin) {
        Origin source = origin instanceof PropertySourceOrigin wrapper ? wrapper.getOrigin() : origin;
        if (!(source instanceof TextResourceOrigin text) || text.getResource() == null || text.getLocation() == null) {
            return Optional.empty();
        }
        int column = text.getLocation().getColumn();
        try {
            return text.getResource()
                    .getContentAsString(UTF_8)
                    .replace("\uFEFF", "")
                    .lines()
                    .skip(text.getLocation().getLine())
                    .findFirst()
                    .filter(line -> line.codePointCount(0, line.length()) > column)
                    .map(line -> SCALAR.matcher(line.substring(line.offsetByCodePoints(0, column))))
                    .filter(Matcher::lookingAt)
                    .map(scalar -> scalar.group(1));
        } catch (IOException gone) {
            return Optional.empty();
        }
    }
}
