// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.harness;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Lets each {@code await()} of a test look every 10 ms, for as long as {@link Patience} says. JUnit finds this listener
 * without any setting, so it works in an IDE too. A member's JVM runs no JUnit, so its waits must name their limit.
 */
public final class AwaitilityDefaults implements LauncherSessionListener {

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        Awaitility.setDefaultTimeout(Patience.PATIENCE);
        Awaitility.setDefaultPollInterval(Duration.ofMillis(10));
    }
}
