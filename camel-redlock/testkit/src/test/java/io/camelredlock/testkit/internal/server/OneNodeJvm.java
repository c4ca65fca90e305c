// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.server;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Starts a node and describes it. It exits at its first input, and its shutdown hook says whether the node still
 * answers.
 */
final class OneNodeJvm {

    private OneNodeJvm() {}

    public static void main(String[] arguments) throws IOException {
        RedisNode node = RedisNodes.start(1).get(0);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println("answers " + node.isAnswering())));
        System.gc(); // A collected guard would end the node.
        System.out.println("program " + RedisBinary.path());
        System.out.println("folder " + ProcessGuard.instance().newFolder("test"));
        System.out.println("pid " + node.pid());
        System.exit(System.in.read() < 0 ? 1 : 0);
    }

    /** Lets such a JVM run to its end, and returns all that it has printed. */
    static String run(String... jvmOptions) {
        List<String> lines = new CopyOnWriteArrayList<>();
        try (JvmProcess jvm = start(lines, jvmOptions)) {
            jvm.send("exit");
            assertThat(jvm.awaitExit(PATIENCE)).isPresent();
        }
        return String.join("\n", lines);
    }

    static JvmProcess start(List<String> lines, String... jvmOptions) {
        return JvmProcess.of(OneNodeJvm.class)
                .jvmOptions("-Xmx64m", "-XX:TieredStopAtLevel=1")
                .jvmOptions(jvmOptions)
                .onLine(lines::add)
                .onErrorLine(lines::add)
                .start();
    }
}
