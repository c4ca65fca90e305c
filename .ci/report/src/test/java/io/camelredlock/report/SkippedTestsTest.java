// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SkippedTestsTest {

    @Test
    void groupsTheSkipsOfThisBuildByReason(@TempDir Path project) throws IOException {
        Path reports = Files.createDirectories(project.resolve("jedis/target/failsafe-reports"));
        Files.writeString(reports.resolve("TEST-a.ProxyIT.xml"), """
                <testsuite>
                  <testcase classname="a.ProxyIT"/>
                  <testcase classname="a.ProxyIT"><skipped message="needs twemproxy"/></testcase>
                  <testcase classname="a.ProxyIT"><skipped>a.TestAbortedException: Assumption failed: needs twemproxy
                    at a.ProxyIT.run</skipped></testcase>
                  <testcase classname="a.ProxyIT$Nested"><skipped message="needs twemproxy"/></testcase>
                </testsuite>
                """);

        assertThat(SkippedTests.list(project, Instant.EPOCH))
                .isEqualTo("Skipped tests:\n  needs twemproxy\n    2 in ProxyIT\n    1 in ProxyIT$Nested\n");
        assertThat(SkippedTests.list(project, Instant.now().plusSeconds(60))).isEqualTo("No test was skipped.\n");
    }
}
