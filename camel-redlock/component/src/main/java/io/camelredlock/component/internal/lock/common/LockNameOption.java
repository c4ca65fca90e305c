// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.common;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;
import org.apache.camel.Expression;
import org.apache.camel.support.LanguageSupport;
import org.apache.camel.support.NormalizedUri;

/**
 * The option {@code lockName}. It gives the names that {@code toD} gives for the same expression, so that routes of
 * both forms exclude each other. But nobody parses the result, so an id may contain anything. Thread-safe.
 */
public final class LockNameOption {

    /** Finds the option in a URI. Camel accepts its name in any case, and with a dash. */
    private static final Pattern OPTION =
            Pattern.compile("[?&]((?i:lock-?name))=(?:RAW\\((.*?)\\)|RAW\\{(.*?)}|([^&]*))(?=&|$)");

    private static final Pattern ENCODED = Pattern.compile("(?:[\\w.*-]|%\\p{XDigit}{2})*+");

    private static final String CONTEXT = "org.apache.camel.impl.engine.AbstractCamelContext";

    /**
     * Whether Camel passes the URI of a dynamic step unchanged, as 4.22 does. Camel 4.18 has only its normalized form.
     */
    private static final boolean ALWAYS_RAW = Stream.of(NormalizedUri.class.getMethods())
            .anyMatch(method -> method.getName().equals("getRawUri"));

    /** The option as a URI spells it. */
    public record Written(String key, String text) {}

    private final String text;
    private final String prefix;
    private final Expression expression;

    public LockNameOption(String text, Endpoint endpoint) {
        if (text.isBlank()) {
            throw new IllegalArgumentException(
                    "lockName must not be blank: set it to an expression such as order-${header.id}");
        }
        this.text = text;
        // The prefix keeps Simple from loading a file for a text that begins with "resource:".
        prefix = text.startsWith("$") ? "" : ":";
        expression = endpoint.getCamelContext().resolveLanguage("simple").createExpression(prefix + text);
        expression.init(endpoint.getCamelContext());
    }

    /** Reads the option as the route has written it. Refuses a URI that a dynamic step has evaluated. */
    public static Optional<Written> in(String rawUri) {
        Matcher option = OPTION.matcher(rawUri);
        int query = rawUri.indexOf('?');
        if (query < 0 || !option.find(query)) {
            return Optional.empty();
        }
        String text = option.group(option.group(2) != null ? 2 : option.group(3) != null ? 3 : 4);
        if (isComputed(rawUri)) {
            throw evaluatedTwice();
        }
        boolean isEncoded = text.contains("%7B") && !LanguageSupport.hasSimpleFunction(text);
        return Optional.of(new Written(option.group(1), isEncoded ? decoded(text) : text));
    }

    /**
     * Decodes an option that Camel has encoded. Camel 4.18 encodes all other options when it removes one whose
     * optional placeholder is not set.
     */
    private static String decoded(String text) {
        if (text.contains("+")) {
            throw new IllegalArgumentException("Camel has encoded lockName=" + text
                    + ", probably because an optional placeholder in the same URI is not set."
                    + " A space and a plus sign now look alike: write lockName=RAW(...)");
        }
        String written = ENCODED.matcher(text).matches() ? URLDecoder.decode(text, StandardCharsets.UTF_8) : text;
        if (!LanguageSupport.hasSimpleFunction(written)) {
            throw evaluatedTwice();
        }
        return written;
    }

    /**
     * Whether Camel has normalized the URI already. Only the stack tells, so call this while Camel creates the
     * endpoint.
     */
    public static boolean isNormalized(String uri) {
        return !ALWAYS_RAW && hasSlashes(uri) && isComputed(uri);
    }

    /**
     * Whether a dynamic step such as {@code toD} is creating the endpoint. The stack tells: a plain step asks the
     * context for its endpoint, and a dynamic step asks the context's extension.
     */
    private static boolean isComputed(String uri) {
        Predicate<StackWalker.StackFrame> looksUp =
                frame -> frame.getMethodName().equals("doGetEndpoint");
        return StackWalker.getInstance()
                .walk(frames ->
                        frames.dropWhile(looksUp.negate()).dropWhile(looksUp).findFirst())
                .map(caller -> !caller.getClassName().equals(CONTEXT))
                .orElse(hasSlashes(uri));
    }

    private static boolean hasSlashes(String uri) {
        return uri.startsWith("://", uri.indexOf(':'));
    }

    /** Refuses {@code lockName} among the options of a {@code toD}, which begin at the question mark. */
    public static void refuseIn(String options) {
        if (OPTION.matcher(options).find()) {
            throw evaluatedTwice();
        }
    }

    private static IllegalArgumentException evaluatedTwice() {
        return new IllegalArgumentException(
                "lockName cannot be used inside toD or another step that computes or encodes its URI,"
                        + " because the id would be evaluated twice: use a plain to(\"redlock:orders?lockName=order-${header.id}\")");
    }

    public String of(Exchange exchange) {
        Object value = NameText.evaluate(expression, text, exchange);
        String name = value == null ? prefix : NameText.converted(value, exchange);
        return name.substring(prefix.length());
    }
}
