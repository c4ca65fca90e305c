// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.jars;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each JVM has a new temporary folder, so it must take Redis out of a jar. KitOnWindowsIT has the cases of Windows. */
@Tag("thorough")
final class KitJarsIT {

    @TempDir
    Path temporary;

    /** The guard of the JVM outlives it, and then removes its own folder. JUnit must not delete that meanwhile. */
    @AfterEach
    void awaitGuard() {
        Path running = temporary.resolve("camel-redlock-testkit-" + System.getProperty("user.name") + "/running");
        await().untilAsserted(() -> assertThat(running).isEmptyDirectory());
    }

    @Test
    void redisStartsFromTheModulePath() {
        assertThat(KitJars.runOnModulePath(temporary)).contains("Redis 7.0.15 from module redlock.testkit");
    }

    @Test
    void onlyWindowsNeedsTheJarForWindows() {
        assertThat(KitJars.runWithoutRedisForWindows(temporary)).contains("Redis 7.0.15");
    }
}
