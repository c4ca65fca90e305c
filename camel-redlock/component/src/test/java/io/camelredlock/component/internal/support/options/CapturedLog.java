// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.options;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Collects the log of the JVM during one test. The test's class must be {@code @Isolated}. */
public final class CapturedLog implements BeforeEachCallback, AfterEachCallback {

    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private final PrintStream usual = System.err;

    @Override
    public void beforeEach(ExtensionContext context) {
        System.setErr(new PrintStream(log, true, UTF_8));
    }

    @Override
    public void afterEach(ExtensionContext context) {
        System.setErr(usual);
        usual.print(text());
    }

    public String text() {
        return log.toString(UTF_8);
    }
}
