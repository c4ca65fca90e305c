// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.camel.util.StringHelper;

/**
 * Guesses whether the next poll of a folder may pass a file by that this poll has taken, as it does with the file of
 * the day. It reads the URI, plain or encoded, because Camel keeps no text of an expression. A choice of files counts
 * as steady only if it has no bean, and no function but those of the file itself.
 */
final class VaryingFilters {

    private static final Pattern FILTER =
            Pattern.compile("(?i)[?&](?:file-?name|filter(?:-?file|-?directory)?)=(RAW[({].*?[)}](?=&\\w|$)|[^&]*)");
    private static final Pattern VARIES =
            Pattern.compile("(?i)^(#|%23)|(\\$|%24)(simple)?(\\{|%7B)(?!(date(:|%3A))?file(:|%3A))");

    private VaryingFilters() {}

    /** Asks about a consumer. A filter that Java code has set on the endpoint is unknown. */
    static boolean mayVary(ConsumerRow row) {
        return Stream.of("fileName", "filter", "filterFile", "filterDirectory")
                .anyMatch(filter -> row.has(filter) && (!row.spells(filter + "=") || mayVary("?" + row.query)));
    }

    /** Asks about the URI of a step that polls, which may compute its folder too. */
    static boolean mayVary(String uri) {
        String folder = StringHelper.before(uri, "?", uri);
        return Stream.concat(Stream.of(folder), FILTER.matcher(uri).results().map(option -> option.group(1)))
                .anyMatch(text -> VARIES.matcher(text).find());
    }
}
