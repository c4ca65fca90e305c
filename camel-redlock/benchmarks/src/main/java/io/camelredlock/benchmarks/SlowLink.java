// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.clients.ClientProcess;
import io.camelredlock.testkit.NodeLinks;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.time.Duration;

/**
 * One node with a round trip of 10 ms: the time of an acquire among 32 independent callers, as a ratio to a single
 * caller's.
 */
final class SlowLink {

    private static final int MANY = 32;
    private static final Duration EACH_WAY = Duration.ofMillis(5);
    private static final Duration PAUSE = Duration.ofMillis(50);

    private SlowLink() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Duration lap = Duration.ofSeconds(Scale.of(arguments).pick(1, 3));
        Report report = new Report("slow-link");
        try (RedisNodes nodes = RedisNodes.start(1);
                NodeLinks links = nodes.links()) {
            links.delay(EACH_WAY);
            for (ClientProcess client : ClientProcess.enginesAndNodeRedlock()) {
                client.connect(links.addresses()).race(MANY, lap, PAUSE);
                double many = client.race(MANY, lap, PAUSE).acquireMicros();
                double one = client.race(1, lap, PAUSE).acquireMicros();
                report.add(new Row()
                        .with("client", client.name())
                        .with("oneCallerUs", one)
                        .with("manyCallersUs", many)
                        .with("times", many / one));
                client.close();
            }
        }
        report.print();
    }
}
