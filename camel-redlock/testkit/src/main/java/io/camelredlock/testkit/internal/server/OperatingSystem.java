// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.server;

import java.io.File;

/** The operating system of this JVM. */
public final class OperatingSystem {

    public static final boolean IS_WINDOWS = File.separatorChar == '\\';

    private OperatingSystem() {}

    /** Skips the test on Windows. */
    public static void requireSignals(String purpose) {
        if (IS_WINDOWS) {
            throw Unavailable.because("Windows has no signal that " + purpose + "; run this test on Linux or macOS");
        }
    }
}
