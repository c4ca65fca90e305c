// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.repository;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.fixture.Journal;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.io.File;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The repository compiles against camel-file, which an application for messages need not have. */
@Tag("slow")
@Tag("scenario")
final class WithoutCamelFileIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    public static void main(String[] arguments) throws Exception {
        try (OnceMember member = new OnceMember(arguments[0])) {
            member.start(r -> r.from("direct:in")
                    .idempotentConsumer(r.body(), member.once)
                    .setBody(r.constant("ran")));
            System.out.println(List.of(
                    member.send("7").getMessage().getBody(),
                    member.send("7").getMessage().getBody(),
                    member.once.add("8"),
                    member.once.confirm("8")));
        }
    }

    @Test
    void aMessageRunsOnce(RedisNodes nodes) throws Exception {
        String all = System.getProperty("java.class.path");
        String classPath = Stream.of(all.split(File.pathSeparator, -1))
                .filter(entry -> !entry.contains("camel-file-") && !entry.contains("camel-ftp-"))
                .collect(Collectors.joining(File.pathSeparator));
        assertThat(classPath).isNotEqualTo(all);
        Journal output = new Journal();

        JvmProcess member = JvmProcess.of(WithoutCamelFileIT.class)
                .classPath(classPath)
                .jvmOptions("-XX:TieredStopAtLevel=1")
                .arguments(nodes.addresses())
                .onLine(output::write)
                .start();

        try (member) {
            TwoOnceMembers.soon()
                    .atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(output.entries()).contains("[ran, 7, true, true]"));
        }
    }
}
