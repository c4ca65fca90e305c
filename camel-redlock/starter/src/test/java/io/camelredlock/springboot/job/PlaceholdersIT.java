// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.springboot.OncePerTick;
import io.camelredlock.springboot.WithLock;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * A placeholder that stays as text in a prefix, a cluster id or a job's name gets a warning, and the text stays in use.
 */
@Tag("thorough")
@ExtendWith(OutputCaptureExtension.class)
final class PlaceholdersIT {

    static class Sound extends JobMembers.Noting {

        @Scheduled(cron = "0 0 4 1 1 *")
        @OncePerTick("report-${stage}")
        public void report() {
            note("report");
        }

        @WithLock("order-#{#id}")
        public void change(String id) {
            note(id);
        }
    }

    static class Unresolved extends JobMembers.Noting {

        @Scheduled(fixedRate = 3_600_000)
        @OncePerTick("deploy-#{@site.region}")
        public void deploy() {
            note("deploy");
            members.nodes.get(0).ask(redis -> members.notes.addAll(redis.keys("redlock:*")));
        }

        @Scheduled(cron = "0 0 4 1 1 *")
        @OncePerTick("report-{{stage}}")
        public void report() {
            note("report");
        }
    }

    @Test
    void warnsOfCamelsFormInThePrefixAndInTheClusterId(CapturedOutput log) {
        assertRefusedInPrefixAndKeptInClusterId("{{stage}}", log);
    }

    /** Camel's security policy resolves every property below "camel" at the start. */
    @Test
    void anUnsetVariableFailsTheStart() {
        try (JobMembers members = new JobMembers(1)) {
            assertThatThrownBy(() -> start(members, "redlock-${UNSET_STAGE}:", "shop"))
                    .hasMessageContaining("UNSET_STAGE");
            assertThatThrownBy(() -> start(members, "redlock:", "${UNSET_STAGE}"))
                    .hasMessageContainingAll("CamelSecurityPolicyAutoConfiguration", "UNSET_STAGE");
        }
    }

    @Test
    void sparesResolvedPlaceholdersAndHashTags(CapturedOutput log) {
        try (JobMembers members = new JobMembers(1)) {
            RedlockClusterService service = start(members, "{redlock-${stage}}:", "${stage}");

            assertThat(service.getKeyPrefix()).isEqualTo("{redlock-live}:");
            assertThat(warnings(log)).isEmpty();
        }
    }

    @Test
    void warnsOfAJobsNameAndKeepsIt(CapturedOutput log) {
        try (JobMembers members = new JobMembers(1)) {
            members.start(Unresolved.class, "stage=live");

            members.awaitNotes("redlock:deploy-#{@site.region}", 1);
            assertThat(warnings(log))
                    .hasSize(2)
                    .anyMatch(line -> line.contains("'deploy-#{@site.region}'"))
                    .anyMatch(line -> line.contains("'report-{{stage}}'"))
                    .allMatch(line -> line.contains("${...}") && line.contains("stop all members first"));
        }
    }

    private static void assertRefusedInPrefixAndKeptInClusterId(String text, CapturedOutput log) {
        try (JobMembers members = new JobMembers(1)) {
            assertThatThrownBy(() -> start(members, "redlock-" + text + ":", "shop"))
                    .hasStackTraceContaining("keyPrefix [redlock-" + text + ":] contains a placeholder");

            RedlockClusterService service = start(members, "redlock:", text);

            assertThat(warnings(log)).singleElement().asString().contains("clusterId is [" + text + "]");
            assertThat(service.getClusterId()).isEqualTo(text);
        }
    }

    private static RedlockClusterService start(JobMembers members, String prefix, String clusterId) {
        return members.start(
                        Sound.class,
                        "stage=live",
                        "camel.cluster.redlock.key-prefix=" + prefix,
                        "camel.cluster.redlock.cluster-id=" + clusterId)
                .getBean(RedlockClusterService.class);
    }

    private static List<String> warnings(CapturedOutput log) {
        return log.getAll().lines().filter(line -> line.contains("as text")).toList();
    }
}
