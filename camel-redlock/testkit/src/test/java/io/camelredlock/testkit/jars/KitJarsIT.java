// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.jars;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each JVM has a new temporary folder, so it must take Redis out of a jar. KitOnWindowsIT has the cases of Windows. */
@Tag("thorough")
final class KitJarsIT {

    @Test
    void redisStartsFromTheModulePath(@TempDir Path temporary) {
        assertThat(KitJars.runOnModulePath(temporary)).contains("Redis 7.0.15 from module redlock.testkit");
    }

    @Test
    void onlyWindowsNeedsTheJarForWindows(@TempDir Path temporary) {
        assertThat(KitJars.runWithoutRedisForWindows(temporary)).contains("Redis 7.0.15");
    }
}
