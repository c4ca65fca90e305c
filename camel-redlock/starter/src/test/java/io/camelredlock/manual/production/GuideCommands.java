// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual.production;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.springframework.core.io.ClassPathResource;
import org.yaml.snakeyaml.Yaml;

/**
 * Runs the production guide's check before a deployment and its {@code preStop} hook against one member. They need
 * {@code curl} and {@code timeout} on the path, and find a login in the folder {@code home}.
 */
public record GuideCommands(String address, Path home) {

    public boolean checkPasses() throws IOException, InterruptedException {
        return succeeds(List.of("sh", "-c", check()));
    }

    /** Returns when the hook has ended; false if it has given up. */
    public boolean hookSucceeds() throws IOException, InterruptedException {
        return succeeds(hook());
    }

    static String check() throws IOException {
        return read("check.sh").strip().replace("MEMBER", "localhost");
    }

    static List<String> hook() throws IOException {
        Object command = Manifests.at(new Yaml().load(read("pre-stop.yaml")), "lifecycle/preStop/exec/command");
        return ((List<?>) command).stream().map(String.class::cast).toList();
    }

    private static String read(String file) throws IOException {
        return new ClassPathResource("production/" + file).getContentAsString(StandardCharsets.UTF_8);
    }

    private boolean succeeds(List<String> command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command.stream()
                        .map(word -> word.replace("localhost:8081", address))
                        .toList())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment().put("HOME", home.toString());
        Process process = builder.start();
        try {
            assertThat(process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                    .as("%s has ended", command)
                    .isTrue();
            return process.exitValue() == 0;
        } finally {
            process.destroy();
        }
    }
}
