// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock;

import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.camel.support.NormalizedUri;

/** Tells where a raw URI comes from, which its text does not show. Ask while Camel creates the endpoint. */
public final class RawUris {

    private static final String CONTEXT = "org.apache.camel.impl.engine.AbstractCamelContext";

    /** Camel 4.22 passes the URI of a dynamic step raw too, while 4.18 has only its normalized form. */
    private static final boolean ALWAYS_RAW = Stream.of(NormalizedUri.class.getMethods())
            .anyMatch(method -> method.getName().equals("getRawUri"));

    private RawUris() {}

    public static boolean isNormalized(String uri) {
        return !ALWAYS_RAW && hasSlashes(uri) && isComputed(uri);
    }

    /** A plain step asks the context for its endpoint, and a dynamic step asks the context's extension. */
    static boolean isComputed(String uri) {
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
}
