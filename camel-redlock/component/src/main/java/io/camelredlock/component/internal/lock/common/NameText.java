// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.common;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.apache.camel.Exchange;
import org.apache.camel.Expression;
import org.apache.camel.Message;
import org.apache.camel.StreamCache;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

/**
 * Turns the value of a header or an expression into the text of a lock's name. Members exclude each other only if they
 * get the same text, so it refuses an object whose text is only its identity. It leaves a streamed body readable for
 * the later steps.
 */
public final class NameText {

    private NameText() {}

    /**
     * Evaluates the name and leaves the body readable. Simple reads a body that it puts into a longer text, and without
     * stream caching nothing would be left of a stream.
     */
    public static @Nullable Object evaluate(Expression expression, @Nullable String source, Exchange exchange) {
        boolean readsBody = source != null && (source.contains("body}") || source.contains("odyAs("));
        if (!readsBody || !isStream(exchange.getMessage().getBody())) {
            return expression.evaluate(exchange, Object.class);
        }
        Object spare = spareOf(Objects.requireNonNull(exchange.getMessage().getBody()), exchange);
        Object kept = exchange.getMessage().getBody();
        exchange.getMessage().setBody(spare);
        try {
            return expression.evaluate(exchange, Object.class);
        } finally {
            exchange.getMessage().setBody(kept);
        }
    }

    /**
     * Returns the text of a value, by its own {@code toString()} if it has one. Camel's conversion would turn a file or
     * a URL into its content.
     */
    static String of(@Nullable Object value, Exchange exchange) {
        if (value == null || value instanceof String) {
            return String.valueOf(value);
        }
        boolean hasContent = isStream(value)
                || value instanceof StreamCache
                || value instanceof ByteBuffer
                || value instanceof Node
                || value instanceof NodeList;
        String own = value.toString();
        return hasContent || isDefaultText(own, value) ? converted(value, exchange) : own;
    }

    /** Converts as {@code toD} does, and refuses a value whose text would differ from object to object. */
    static String converted(Object value, Exchange exchange) {
        Object read = value instanceof ByteBuffer buffer
                ? buffer.duplicate()
                : isStream(value) ? spareOf(value, exchange) : value;
        rewind(read);
        String text = convert(read, String.class, exchange);
        rewind(read);
        boolean isHash = text != null && isDefaultText(text, read);
        if (text == null || (isHash && read.hashCode() == System.identityHashCode(read))) {
            throw new IllegalArgumentException(
                    "a " + value.getClass().getTypeName()
                            + " cannot name a lock, because it has no text of its own: use its id, or give it a toString() or a type converter");
        }
        if (isHash) {
            DefaultTextCheck.hashNamesLock(read.getClass());
        }
        return text;
    }

    private static boolean isDefaultText(String text, Object value) {
        return text.indexOf('@') > 0
                && text.equals(value.getClass().getName() + "@" + Integer.toHexString(value.hashCode()));
    }

    private static void rewind(Object value) {
        if (value instanceof StreamCache cache) {
            cache.reset();
        }
    }

    private static boolean isStream(@Nullable Object value) {
        return (value instanceof InputStream || value instanceof Reader) && !(value instanceof StreamCache);
    }

    /** Reads the stream, puts one copy in its place in the message, and returns another. */
    private static Object spareOf(Object stream, Exchange exchange) {
        if (stream instanceof Reader) {
            String text = convert(stream, String.class, exchange);
            replace(exchange.getMessage(), stream, new StringReader(text));
            return new StringReader(text);
        }
        byte[] bytes = convert(stream, byte[].class, exchange);
        replace(exchange.getMessage(), stream, new ByteArrayInputStream(bytes));
        return new ByteArrayInputStream(bytes);
    }

    private static void replace(Message message, Object stream, Object copy) {
        if (stream.equals(message.getBody())) {
            message.setBody(copy);
        }
        for (String header : List.copyOf(message.getHeaders().keySet())) {
            if (stream.equals(message.getHeader(header))) {
                message.setHeader(header, copy);
            }
        }
    }

    private static <T> T convert(Object value, Class<T> type, Exchange exchange) {
        return Objects.requireNonNull(exchange.getContext().getTypeConverter().convertTo(type, exchange, value));
    }
}
