// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.LeavingLeader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.camel.component.timer.TimerEndpoint;
import org.apache.camel.support.PluginHelper;
import org.apache.camel.support.ResourceHelper;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A YAML route may give the path of its source under {@code parameters}, as it may without {@code master:}. */
@Tag("camel-contract")
final class SourceParametersIT extends LeavingLeader {

    @BeforeEach
    void bindWork() {
        a.context.getRegistry().bind("work", journal.step("works"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFolderIsReadWithItsOptions(boolean isLoadedBeforeTheStart, @TempDir Path folder) throws Exception {
        Path inbox = Files.createDirectory(folder.resolve("in box"));
        Files.writeString(inbox.resolve("a+b.csv"), "order");
        a.context.getPropertiesComponent().addInitialProperty("inbox", inbox.toString());
        if (!isLoadedBeforeTheStart) {
            a.start();
        }

        load("master:orders:file", """
                directoryName: "{{inbox}}", include: "RAW(a[+&]b.*)", move: "done/${file:name}", initialDelay: 0""");
        a.start();

        await().until(() -> Files.exists(inbox.resolve("done/a+b.csv")));
        assertThat(journal.entries()).containsExactly("works");
        a.close(); // before its folder goes
    }

    @Test
    void theNamespaceAndTheSchemeMayBeParametersToo() throws Exception {
        load("master", "namespace: orders, delegateUri: timer, timerName: work, delay: 0");
        a.start();

        awaitEntry("works");
        assertThat(a.context.getEndpoints())
                .filteredOn(TimerEndpoint.class::isInstance)
                .singleElement()
                .hasFieldOrPropertyWithValue("timerName", "work");
    }

    @Test
    void aSourceThatWorksWithoutItsPathStillDoes() throws Exception {
        load("master:orders:timer", "delay: 0");
        a.start();

        awaitEntry("works");
    }

    private void load(String uri, String parameters) throws Exception {
        String route = """
                - route:
                    id: work
                    from:
                      uri: %s
                      parameters: {%s}
                      steps:
                        - process: {ref: work}
                """.formatted(uri, parameters);
        PluginHelper.getRoutesLoader(a.context).loadRoutes(ResourceHelper.fromString("work.yaml", route));
    }
}
