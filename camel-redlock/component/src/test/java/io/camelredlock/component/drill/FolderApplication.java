// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.drill;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockLeadershipPolicy;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.LeaderChangeDrill;
import io.camelredlock.testkit.LeaderChangeDrill.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.main.Main;

/** A poller on Camel Main. Its settings, source and target are in one folder, so a member can have a JVM of its own. */
final class FolderApplication {

    private static final String PREFIX = "camel.cluster.redlock.";

    private final Path folder;
    private final List<CamelContext> contexts = new ArrayList<>();
    private final List<JvmProcess> jvms = new ArrayList<>();
    private final List<String> addresses = new ArrayList<>();

    FolderApplication(Path parent, String fileOptions, int stepMillis, String... clusterOptions) throws IOException {
        folder = Files.createTempDirectory(parent, "application");
        List<String> properties = new ArrayList<>(List.of("options=" + fileOptions, "step=" + stepMillis));
        properties.add(PREFIX + "key-prefix=redlock:");
        List.of(clusterOptions).forEach(option -> properties.add(PREFIX + option));
        Files.write(folder.resolve("application.properties"), properties);
        Files.createDirectory(folder.resolve("inbox"));
        Files.createFile(folder.resolve("stored"));
    }

    public static void main(String[] arguments) throws Exception {
        member(Path.of(arguments[0]), arguments[1]).run();
    }

    private static Main member(Path folder, String nodes) {
        Main main = new Main();
        main.setPropertyPlaceholderLocations("file:" + folder.resolve("application.properties"));
        LeaderChangeDrill.properties(nodes).forEach(main::addOverrideProperty);
        main.configure()
                .addLambdaRouteBuilder(routes -> routes.from("master:inbox:file:" + folder + "/inbox?{{options}}")
                        .routePolicy(new RedlockLeadershipPolicy())
                        .process(exchange -> store(exchange, folder.resolve("stored"))));
        return main;
    }

    private static void store(Exchange exchange, Path target) throws Exception {
        Thread.sleep(Long.parseLong(exchange.getContext().resolvePropertyPlaceholders("{{step}}")));
        Files.writeString(target, exchange.getMessage().getHeader(Exchange.FILE_NAME_CONSUMED) + "\n", APPEND);
    }

    LeaderChangeDrill drill() {
        return new LeaderChangeDrill(
                this::start, item -> Files.createFile(folder.resolve("inbox/" + item)), this::stored);
    }

    private List<Integer> stored() throws IOException {
        String text = Files.readString(folder.resolve("stored"));
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .map(Integer::valueOf)
                .toList();
    }

    private Member start(String nodes) {
        Main main = member(folder, nodes);
        main.start();
        addresses.add(nodes);
        contexts.add(main.getCamelContext());
        return new Member(main.getCamelContext(), main::stop);
    }

    JvmProcess launch(String nodes) {
        JvmProcess jvm = JvmProcess.of(FolderApplication.class)
                .jvmOptions("-XX:TieredStopAtLevel=1")
                .arguments(folder.toString(), nodes)
                .start();
        addresses.add(nodes);
        jvms.add(jvm);
        return jvm;
    }

    void assertNothingRuns() {
        assertThat(contexts).allMatch(CamelContext::isStopped);
        assertThat(jvms).noneMatch(JvmProcess::isAlive);
        assertThat(addresses).isNotEmpty().allSatisfy(DrillBench::assertClosed);
    }
}
