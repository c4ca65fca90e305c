// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.clients.ClientProcess;
import io.camelredlock.benchmarks.clients.FanOut;
import io.camelredlock.benchmarks.clients.RedissonRedLocks;
import io.camelredlock.benchmarks.clients.Samples;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** The time from the call that releases a lock in one JVM until the waiter in another JVM holds it. */
final class NextHolder {

    /** Lets the waiter fail its first attempt and subscribe. */
    private static final long SETTLE_MILLIS = 20;

    private final List<ClientProcess> holderAndWaiter;
    private final Samples samples = new Samples();

    private NextHolder(String name) throws IOException {
        holderAndWaiter = Arrays.asList(ClientProcess.jvm(name), ClientProcess.jvm(name));
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Report report = new Report("next-holder");
        for (int count : new int[] {1, 5}) {
            try (RedisNodes nodes = RedisNodes.start(count)) {
                compete(nodes, Scale.of(arguments), report);
            }
        }
        report.print();
    }

    private static void compete(RedisNodes nodes, Scale scale, Report report) throws IOException, InterruptedException {
        List<NextHolder> all = new ArrayList<>(List.of(new NextHolder(FanOut.NAME)));
        for (String name : ClientProcess.enginesAnd(RedissonRedLocks.NAME)) {
            all.add(new NextHolder(name));
        }
        all.forEach(each -> each.holderAndWaiter.forEach(
                client -> client.connect(nodes.addresses()).warmUp(scale.warmUpLocks())));
        all.forEach(each -> each.holderAndWaiter.get(0).ask("lock"));
        for (int i = 0; i < scale.pick(10, 100); i++) {
            for (NextHolder each : all) {
                each.handOver();
            }
        }
        for (NextHolder each : all) {
            each.holderAndWaiter.forEach(ClientProcess::close);
            report.add(new Row()
                    .with("client", each.holderAndWaiter.get(0).name())
                    .with("nodes", nodes.size())
                    .with("medianUs", each.samples.medianMicros())
                    .with("p99Us", each.samples.p99Micros())
                    .with(
                            "times",
                            each.samples.medianMicros() / all.get(0).samples.medianMicros()));
        }
    }

    private void handOver() throws InterruptedException {
        ClientProcess waiter = holderAndWaiter.get(1);
        waiter.send("lock");
        Thread.sleep(SETTLE_MILLIS);
        long released = holderAndWaiter.get(0).ask("unlock");
        samples.add(waiter.awaitReply() - released);
        Collections.reverse(holderAndWaiter);
    }
}
