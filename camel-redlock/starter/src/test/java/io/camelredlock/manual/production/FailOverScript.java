// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual.production;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.springframework.core.io.ClassPathResource;

/** A run of the manual's script for a planned fail-over. It needs {@code redis-cli} on the path. */
public record FailOverScript(Process shell) {

    /** Fails over from this server, through the first Sentinel. */
    public static FailOverScript start(RedisNodes nodes, RedisNode server, String... times) throws IOException {
        return start(server.address(), nodes.replication().witnesses().get(0).address(), times);
    }

    /** The first two arguments are addresses, each with a login before it if the server needs one. */
    public static FailOverScript start(String server, String sentinel, String... times) throws IOException {
        List<String> command =
                new ArrayList<>(List.of("sh", "-s", "redis://" + server, "redis://" + sentinel, "mymaster"));
        command.addAll(List.of(times));
        Process shell = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (OutputStream input = shell.getOutputStream()) {
            input.write(new ClassPathResource("failover/fail-over.sh").getContentAsByteArray());
        }
        return new FailOverScript(shell);
    }

    /** Waits for the script to end with this code, and returns what it has printed. */
    public String awaitExit(int code) throws InterruptedException, IOException {
        assertThat(shell.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.exitValue()).as("the exit code after: %s", output).isEqualTo(code);
        return output;
    }
}
