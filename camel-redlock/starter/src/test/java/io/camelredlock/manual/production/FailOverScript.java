// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual.production;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.springframework.core.io.ClassPathResource;

/** A run of the manual's script for a planned fail-over. It needs {@code redis-cli} on the path. */
public record FailOverScript(Process shell) {

    /** Each argument is an address, with a login before it if the server needs one. */
    public static FailOverScript start(String server, String sentinel) throws IOException {
        Process shell = new ProcessBuilder("sh", "-s", "redis://" + server, "redis://" + sentinel, "mymaster")
                .redirectErrorStream(true)
                .start();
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
