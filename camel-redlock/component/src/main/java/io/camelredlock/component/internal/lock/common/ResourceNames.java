// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.common;

import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.core.spi.LockNames;
import java.lang.reflect.Array;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.util.StringHelper;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

/**
 * Extracts the names of the resources to lock from URIs, headers and expressions. Endpoints and policies share it, so
 * that the same names lead to the same lock in both. Only names in a URI are decoded.
 */
public final class ResourceNames {

    private ResourceNames() {}

    /** Returns the resource of an endpoint URI, with {@code %xx} decoded as UTF-8. */
    public static String ofUri(String uri) {
        String path = StringHelper.before(uri, "?", uri).replaceFirst("^[^:]*:(//)?", "");
        // Unlike in an HTML form, a plus sign is not a space.
        return URLDecoder.decode(path.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    /** Takes the elements of a collection, an array or several XML nodes literally, and splits any other value. */
    public static List<String> of(@Nullable Object value, @Nullable String separator, Exchange exchange) {
        if (value == null) {
            return of("", separator);
        }
        Stream<?> several = elementsOf(value);
        return several == null
                ? of(NameText.of(value, exchange), separator)
                : checked(several.map(one -> NameText.of(one, exchange)).toList());
    }

    private static @Nullable Stream<?> elementsOf(Object value) {
        if (value instanceof Collection<?> several) {
            return several.stream();
        }
        if (value instanceof NodeList nodes && !(value instanceof Node) && nodes.getLength() != 1) {
            return IntStream.range(0, nodes.getLength()).mapToObj(nodes::item);
        }
        return value.getClass().isArray() && !(value instanceof byte[] || value instanceof char[])
                ? IntStream.range(0, Array.getLength(value)).mapToObj(at -> Array.get(value, at))
                : null;
    }

    public static List<String> of(String text, @Nullable String separator) {
        boolean single = separator == null || separator.isEmpty();
        return checked(single ? List.of(text) : List.of(text.split(Pattern.quote(separator), -1)));
    }

    private static List<String> checked(List<String> given) {
        // This runs for every exchange, and most have one name.
        List<String> names = given.size() == 1
                ? List.of(LockNames.of(given.getFirst()))
                : given.stream().map(LockNames::of).sorted().distinct().toList();
        if (names.isEmpty() || names.contains("")) {
            throw new IllegalArgumentException("resource must not be blank: " + SafeText.line(names) + " has "
                    + (names.isEmpty() ? "no name" : "a blank name"));
        }
        return names;
    }
}
