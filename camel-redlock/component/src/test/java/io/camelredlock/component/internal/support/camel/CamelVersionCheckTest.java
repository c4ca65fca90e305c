// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.camel;

import static io.camelredlock.component.fixture.DeadNodes.dead;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.internal.support.options.CapturedLog;
import java.lang.module.ModuleDescriptor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.camel.CamelContext;
import org.apache.camel.impl.DefaultCamelContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Isolated("captures the log")
final class CamelVersionCheckTest {

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    @ParameterizedTest
    @CsvSource({
        "4.24.99, 0",
        "'', 0",
        "4.25.0-SNAPSHOT, 1",
        "4.100.0, 1",
        "5.0.0.redhat-00001, 1",
        "4.18.0, 0",
        "1.0.0, 0"
    })
    void twoEnginesWarnOnceOfANewerMinorVersion(String version, int warnings) throws Exception {
        try (CamelContext context = camel(version)) {
            for (String id : List.of("one", "two")) {
                RedlockClusterService service = new RedlockClusterService();
                service.setId(id);
                service.setNodes(dead(1));
                service.setKeyPrefix("redlock:");
                context.addService(service);
            }
            context.start();
        }

        assertThat(log.text().lines())
                .filteredOn(line -> line.matches(".*Camel " + version + " is newer.*"))
                .hasSize(warnings);
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.22.4", "4.8.0", "4.14.1.redhat-00001", "4.17.0"})
    void anOldReleaseFailsTheStartBeforeAnyEngineOpens(String version) {
        assertThatThrownBy(() -> {
                    try (CamelContext context = camel(version)) {
                        context.start();
                    }
                })
                .hasMessageContainingAll("found Camel " + version, "4.18", "4.22");
    }

    private static CamelContext camel(String version) {
        return new DefaultCamelContext() {
            @Override
            public String getVersion() {
                return version;
            }
        };
    }

    @Test
    void theNewestTestedVersionIsThatOfTheBuild() throws Exception {
        assertThat(Pattern.compile("<camel.version>(\\d+\\.\\d+)")
                        .matcher(Files.readString(Path.of("../../pom.xml")))
                        .results()
                        .map(match -> match.group(1))
                        .max(Comparator.comparing(ModuleDescriptor.Version::parse)))
                .hasValue(CamelVersionCheck.NEWEST_TESTED);
    }
}
