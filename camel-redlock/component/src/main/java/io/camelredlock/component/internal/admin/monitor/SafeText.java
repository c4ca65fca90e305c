// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.monitor;

import io.camelredlock.core.spi.LogEscaping;

/** Writes users' text so that it cannot begin a line in a log or a tag in a page. The escapes are those of JSON. */
public final class SafeText {

    private SafeText() {}

    /** The name in double quotes. An operator can paste it into the JSON of a request. */
    public static String quoted(String name) {
        return '"' + line(name.replace("\\", "\\\\").replace("\"", "\\\"")) + '"';
    }

    /** Escapes control characters, invisible characters and angle brackets. */
    public static String line(Object text) {
        return LogEscaping.of(text).replace("<", "\\u003c").replace(">", "\\u003e");
    }
}
