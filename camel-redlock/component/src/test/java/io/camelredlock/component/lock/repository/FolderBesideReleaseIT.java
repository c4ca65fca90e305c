// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.repository;

import static io.camelredlock.component.lock.repository.FolderSetup.FILE_NOOP;
import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.harness.EarlierRelease;
import io.camelredlock.testkit.JvmProcess;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member of the previous release shares a folder with today's. */
@Tag("slow")
@Tag("scenario")
final class FolderBesideReleaseIT extends TwoOnceMembers {

    @TempDir
    Path folder;

    @Test
    @Tag("upgrade")
    void equalKeysExcludeEachOther() throws Exception {
        // Each poll passes the files in the order of their names, so work on a later file proves that it skipped the
        // others.
        String uri = "file:" + folder + "?" + FILE_NOOP.options + "&sortBy=file:name&initialDelay=0&delay=50";
        String heldByToday = FolderSetup.deliver(folder, 0, 1).get(0);
        a.start(r -> r.from(uri).routeId("files").process(exchange -> {
            String file = exchange.getMessage().getBody(String.class);
            journal.write("today " + file);
            workMayEnd.await();
        }));
        soon().until(() -> journal.has("today " + heldByToday));

        try (JvmProcess earlier = startEarlierMember(uri)) {
            earlier.send("hold");
            soon().atMost(PATIENCE.multipliedBy(2)).until(() -> journal.has("hold"));
            String heldByEarlier = FolderSetup.deliver(folder, 1, 1).get(0);
            soon().until(() -> journal.has("holds " + heldByEarlier));
            String third = FolderSetup.deliver(folder, 2, 1).get(0);
            workMayEnd.countDown();
            soon().until(() -> journal.has("today " + third));

            earlier.send("go");
            soon().until(() -> journal.has("ends " + heldByEarlier));
            a.awaitPolls();
            a.awaitPolls();
            a.close();
            String last = FolderSetup.deliver(folder, 3, 1).get(0);
            soon().until(() -> journal.has("ends " + last));

            assertThat(journal.entries())
                    .filteredOn(entry -> entry.startsWith("today") || entry.startsWith("begins"))
                    .isEqualTo(List.of(
                            "today " + heldByToday, "begins " + heldByEarlier, "today " + third, "begins " + last));
        }
    }

    private JvmProcess startEarlierMember(String uri) throws Exception {
        return JvmProcess.of(FolderJvm.class)
                .classPath(EarlierRelease.PREVIOUS.classPath())
                .jvmOptions(
                        "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Dorg.slf4j.simpleLogger.defaultLogLevel=error")
                .arguments(nodes.addresses(), uri)
                .onLine(line -> journal.write(line.replaceFirst(" \\d+$", "")))
                .start();
    }
}
