// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.fitness;

import io.camelredlock.component.internal.admin.monitor.SafeText;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.camel.util.SensitiveUtils;
import org.jspecify.annotations.Nullable;

/**
 * Describes the error of a failing consumer in one line without secrets, because operators see it in logs and reports.
 * Drivers and clients often quote their whole URL.
 */
final class ErrorText {

    private static final String MASK = "xxxxxx";
    private static final int LONGEST_PART = 300;
    private static final int MOST_CAUSES = 20;

    /**
     * The longest text that the patterns search, which bounds their time. It is far above {@link #LONGEST_PART}, so
     * that the cut leaves no half of a login in sight.
     */
    private static final int LONGEST_INPUT = 4_000;

    private static final Pattern OPTION = Pattern.compile("[?&]([\\w.-]+)=(?:RAW[({](.*?)[)}](?=&|$)|([^&]*))");
    private static final Pattern LOGIN = Pattern.compile("(?<!\\S)([^\\s/@]*://)?\\S+@");
    private static final Pattern QUERY = Pattern.compile("[?;][\\w.-]+=\\S*");

    /**
     * Finds the name of a secret, and all text behind it. A value may contain any character, so none of that text is
     * safe.
     */
    private static final Pattern NAMED_SECRET = Pattern.compile(
            "(?is)((?:pass(?:w(?:or)?d|phrase|code)?|pwd|secret|token|key|credentials?|signature|authorization)[\"']?\\s*[=:]|bearer\\s).*");

    private ErrorText() {}

    /** Names the error and its root cause. The secret options of the route's URI are masked wherever they appear. */
    static String of(String problem, @Nullable Throwable error, String uri) {
        List<String> secrets = secretsOf(uri);
        List<Throwable> causes = causesOf(error);
        String text = masked(problem, secrets);
        if (!causes.isEmpty()) {
            text += ": " + masked(causes.getFirst().toString(), secrets);
        }
        if (causes.size() > 1) {
            text += ", caused by " + masked(causes.getLast().toString(), secrets);
        }
        return text;
    }

    /** Returns the error and its causes, which may form a ring. */
    static List<Throwable> causesOf(@Nullable Throwable error) {
        return Stream.iterate(error, Objects::nonNull, Throwable::getCause)
                .limit(MOST_CAUSES)
                .toList();
    }

    private static List<String> secretsOf(String uri) {
        return OPTION.matcher(uri)
                .results()
                .filter(option -> SensitiveUtils.containsSensitive(option.group(1)))
                .map(option -> option.group(2) != null ? option.group(2) : option.group(3))
                .flatMap(value -> Stream.of(value, decoded(value)))
                .filter(value -> !value.isBlank())
                .toList();
    }

    private static String decoded(String value) {
        try {
            return URLDecoder.decode(value, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notEncoded) {
            return value;
        }
    }

    private static String masked(String message, List<String> secrets) {
        String text = NAMED_SECRET.matcher(shortened(message, LONGEST_INPUT)).replaceFirst("$1" + MASK);
        for (String secret : secrets) {
            text = text.replaceAll("(?<!\\p{Alnum})" + Pattern.quote(secret) + "(?!\\p{Alnum})", MASK);
        }
        text = LOGIN.matcher(text).replaceAll("$1" + MASK + "@");
        return SafeText.line(shortened(QUERY.matcher(text).replaceAll("?" + MASK), LONGEST_PART));
    }

    private static String shortened(String text, int length) {
        return text.length() > length ? text.substring(0, length) + "..." : text;
    }
}
