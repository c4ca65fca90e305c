// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.camelredlock.component.internal.support.camel.EndpointInspector;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.camel.Endpoint;
import org.apache.camel.support.ResourceHelper;
import org.apache.camel.util.StringHelper;
import org.jspecify.annotations.Nullable;

/**
 * Guesses from the statements of a consumer whether its next poll finds a failed row again. It parses no SQL, so a
 * query counts as plain only if it has nothing that could claim a row or pass it by.
 */
final class SqlStatements {

    private static final Pattern TEXT_OR_COMMENT = Pattern.compile("(?s)'[^']*'|--[^\\n]*|/\\*.*?\\*/");
    private static final Pattern SELECT = Pattern.compile("(?s)[\\s(]*(select|with)\\b.*\\bfrom\\b.*");
    private static final Pattern WRITE =
            Pattern.compile("\\b(?<!for )(?<!key )(update|delete|insert|merge|upsert|into)\\b");

    /** A parameter or the clock, with which the next poll may ask for other rows, or a second statement. */
    private static final Pattern VARIES = Pattern.compile(
            "(?<!:):[#?a-z]|[#?]|;\\s*\\w|\\b((current|local)[_ ](date|time)\\w*|localtime\\w*|sysdate|systimestamp)\\b");

    private static final Pattern CALL = Pattern.compile("([\\w$]+)[\"`\\]]?\\s*\\(");

    /** The words that may stand before a bracket. Any other one may be a stored procedure. */
    private static final Set<String> HARMLESS = Set.of(("select from join on using where having and or not in exists"
                    + " any all as by over union top with case when then else between like limit distinct count min"
                    + " max sum avg coalesce nvl ifnull isnull nullif cast convert lower upper trim concat substr"
                    + " substring length mod abs round to_char row_number varchar char decimal numeric")
            .split(" "));

    private static final Pattern ASSIGNMENT = Pattern.compile("(?:\\bset |,) ?(?:\\w+\\.)?(\\w+) ?= ?('[^']*'|\\w+)");

    private SqlStatements() {}

    /**
     * Reads an option of a {@code sql:} endpoint. It also knows the query, and loads a statement that is in a file.
     */
    static @Nullable Object option(Endpoint source, String name) {
        if (!name.equals("query") && !name.equals("onConsumeFailed")) {
            return EndpointInspector.option(source, name);
        }
        Object value = name.equals("query") ? pathOf(source.getEndpointUri()) : EndpointInspector.option(source, name);
        if (value instanceof String location && location.matches("(classpath|file):.*")) {
            try (InputStream file =
                    ResourceHelper.resolveMandatoryResourceAsInputStream(source.getCamelContext(), location)) {
                return new String(file.readAllBytes(), UTF_8);
            } catch (IOException missing) {
                return location;
            }
        }
        return value;
    }

    private static String pathOf(String uri) {
        String path = StringHelper.before(uri, "?", uri).replaceFirst("^[^:]*:(//)?", "");
        return URLDecoder.decode(path.replace("+", "%2B").replaceAll("%(?!\\p{XDigit}{2})", "%25"), UTF_8);
    }

    /** Whether the query only reads, and asks for the same rows at each poll. */
    static boolean isPlainSelect(@Nullable Object query) {
        String code = codeOf(query);
        return SELECT.matcher(code).matches() && !WRITE.matcher(code).find() && !mayVary(query);
    }

    /** Whether the next poll may ask for other rows. The query may be in SQL or JPQL. */
    static boolean mayVary(@Nullable Object query) {
        String code = codeOf(query);
        return VARIES.matcher(code).find()
                || !CALL.matcher(code).results().allMatch(call -> HARMLESS.contains(call.group(1)));
    }

    /** Whether the query is seen to change rows, as {@code UPDATE … RETURNING} does. */
    static boolean writes(@Nullable Object query) {
        return WRITE.matcher(codeOf(query)).find();
    }

    /** Whether the statement sets a value for which the query asks, and so takes back a claim. */
    static boolean resets(@Nullable Object statement, @Nullable Object query) {
        String asked = normalized(query);
        return ASSIGNMENT.matcher(normalized(statement)).results().anyMatch(set -> {
            String column = set.group(1);
            String test = "\\b" + column + " ?(=|is|in ?\\([^)]*?) ?" + Pattern.quote(set.group(2));
            return Pattern.compile(test).matcher(asked).find()
                    || (set.group(2).equals("false") && asked.contains("not " + column));
        });
    }

    private static String codeOf(@Nullable Object statement) {
        return normalized(TEXT_OR_COMMENT.matcher(String.valueOf(statement)).replaceAll(" "));
    }

    private static String normalized(@Nullable Object statement) {
        return String.valueOf(statement).toLowerCase(Locale.ROOT).replaceAll("\\s+", " ");
    }
}
