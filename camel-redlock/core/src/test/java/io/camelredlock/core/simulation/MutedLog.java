// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Discards the warnings that the faults of a test provoke. The replay of a single seed keeps its log. */
public final class MutedLog implements BeforeEachCallback, AfterEachCallback {

    private final PrintStream standardError = System.err;

    @Override
    public void beforeEach(ExtensionContext context) {
        if (Long.getLong("simulation.schedules", 0) != 1) {
            System.setErr(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
        }
    }

    @Override
    public void afterEach(ExtensionContext context) {
        System.setErr(standardError);
    }
}
