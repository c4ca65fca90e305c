// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns once of a name into which Camel has put the result of {@code Object.toString()}. Such a name reaches us as text,
 * and a real id may look alike, so it is not refused. Thread-safe.
 */
public final class DefaultTextWarning {

    private static final Logger LOG = LoggerFactory.getLogger(DefaultTextWarning.class);
    private static final Pattern DEFAULT_TEXT =
            Pattern.compile("(\\[[BCDFIJSZ]|\\.[A-Z][\\w$]{0,200};?)@[0-9a-f]{3,8}(?![\\w.])");

    private final AtomicBoolean hasWarned = new AtomicBoolean();

    public void check(String name) {
        if (name.indexOf('@') < 0 || hasWarned.get()) {
            return;
        }
        Matcher found = DEFAULT_TEXT.matcher(name);
        if (found.find() && !hasWarned.getAndSet(true)) {
            LOG.warn(
                    "The name of a lock or key contains '{}', which looks like the result of Object.toString(). Such a name"
                            + " differs for each object, so it excludes nobody: build it from the object's id",
                    found.group());
        }
    }
}
