// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.options;

import io.camelredlock.component.RedlockConfiguration;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The rules for the option {@code keyPrefix}. It has no default, because two applications with the same prefix take
 * each other's work in silence. A doubtful prefix is refused and never corrected, because another prefix would hide
 * what the application has stored.
 */
public final class KeyPrefix {

    /** The default of plain Java. An application that has run without a prefix has its data there. */
    private static final String OF_PLAIN_JAVA = "redlock:";

    /** The forms of Spring and Quarkus, of Spring's expressions, of Camel, of Kubernetes, and of Maven. */
    private static final Pattern PLACEHOLDER = Pattern.compile("[$#]\\{.*}|\\{\\{.+}}|\\$\\(\\w+\\)|@[\\w.-]+@");

    /** A no-break space counts anywhere, because a reader of Latin-1, such as Spring's, puts a letter before it. */
    private static final Pattern BLANK = Pattern.compile("(?U)^\\s|\\s$|[\u00A0\u2007\u202F]");

    /** A properties file keeps these in the value. */
    private static final Pattern SYNTAX = Pattern.compile("^=|[\"']$|\\s#");

    private KeyPrefix() {}

    /**
     * Returns the prefix of an engine with these options, exactly as the user wrote it.
     *
     * @throws IllegalArgumentException if the prefix is missing or looks like a mistake
     */
    public static String of(RedlockConfiguration settings) {
        String prefix = settings.getKeyPrefix();
        if (prefix == null) {
            if (EmbeddedRedis.isAskedFor(settings.getNodes())) {
                return OF_PLAIN_JAVA;
            }
            throw new IllegalArgumentException("keyPrefix is not set. Give each application on one Redis its own, such"
                    + " as camel.cluster.redlock.key-prefix=redlock-shop: (or camel.component.redlock.key-prefix, if"
                    + " the application has no cluster service). An application that has run without a prefix must"
                    + " write " + OF_PLAIN_JAVA + " (with the colon), or it forgets its locks and its finished work."
                    + " YAML needs quotes: key-prefix: \"" + OF_PLAIN_JAVA + "\"");
        }
        Optional<String> mistake = mistakeIn(prefix);
        if (mistake.isPresent() && !settings.isKeyPrefixAsWritten()) {
            throw new IllegalArgumentException("keyPrefix [" + prefix + "] " + mistake.get()
                    + ". If you mean this very prefix, or the application has run with it, keep it and set"
                    + " keyPrefixAsWritten=true, because another prefix forgets its locks and its finished work");
        }
        return prefix;
    }

    private static Optional<String> mistakeIn(String prefix) {
        if (prefix.isEmpty()) {
            return Optional.of("is empty. Write one such as redlock-shop:, or set the variable that it comes from");
        }
        if (PLACEHOLDER.matcher(prefix).find()) {
            return Optional.of(
                    "contains a placeholder that nobody has replaced. Set its variable, and write ${NAME} on"
                            + " Spring Boot or Quarkus, and {{env:NAME}} on Camel Main. Only a build with Maven replaces @name@");
        }
        if (BLANK.matcher(prefix).find()) {
            return Optional.of("has a blank at an end, or a no-break space. Remove it");
        }
        return SYNTAX.matcher(prefix).find()
                ? Optional.of("includes quotes, a comment or a leading =. Remove them")
                : Optional.empty();
    }
}
