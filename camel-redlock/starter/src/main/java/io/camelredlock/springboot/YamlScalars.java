// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.boot.origin.TextResourceOrigin;

/** Tells whether YAML has lost the text of a value without quotes. */
final class YamlScalars {

    /** A whole number in any notation, perhaps after an anchor. */
    private static final Pattern NUMBER = Pattern.compile("(?:&\\S+\\s+)?([-+]?\\d[\\w:]*)");

    private YamlScalars() {}

    /** True if {@code no} has become {@code false}, {@code 1.10} has become 1.1, or {@code 010} has become 8. */
    static boolean isChanged(ConfigurationProperty property) {
        Object value = property.getValue();
        return value instanceof Boolean
                || value instanceof Double
                || numberAsWritten(property)
                        .filter(written -> !written.equals(value.toString()))
                        .isPresent();
    }

    /** True if {@code 30:00} has become 1800. */
    static boolean isSumOfSixties(ConfigurationProperty property) {
        return numberAsWritten(property)
                .filter(written -> written.contains(":"))
                .isPresent();
    }

    private static Optional<String> numberAsWritten(ConfigurationProperty property) {
        Origin origin =
                property.getOrigin() instanceof PropertySourceOrigin source ? source.getOrigin() : property.getOrigin();
        if (property.getValue() instanceof Number && origin instanceof TextResourceOrigin file) {
            Matcher written = NUMBER.matcher(textAt(file));
            return written.lookingAt() ? Optional.of(written.group(1)) : Optional.empty();
        }
        return Optional.empty();
    }

    /** Returns the line from the value on, because only the file tells 010 from 8. Empty if it cannot be read. */
    private static String textAt(TextResourceOrigin file) {
        if (file.getResource() == null || file.getLocation() == null) {
            return "";
        }
        int column = file.getLocation().getColumn();
        try {
            return file.getResource()
                    .getContentAsString(UTF_8)
                    .replace("\uFEFF", "")
                    .lines()
                    .skip(file.getLocation().getLine())
                    .findFirst()
                    .filter(line -> line.codePointCount(0, line.length()) > column)
                    .map(line -> line.substring(line.offsetByCodePoints(0, column)))
                    .orElse("");
        } catch (IOException unreadable) {
            return "";
        }
    }
}
