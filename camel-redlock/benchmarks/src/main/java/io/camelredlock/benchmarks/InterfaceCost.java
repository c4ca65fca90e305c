// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.clients.ClientProcess;
import io.camelredlock.benchmarks.routes.LockingApplication;
import io.camelredlock.benchmarks.routes.LockingApplication.Interface;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The cost of a free lock through each interface that users call, for one caller and for eight. With a baseline, the
 * two releases take turns on one node, and the ratios are to the baseline. {@code interfaces=USE,STEP} selects some.
 */
final class InterfaceCost {

    private static final Duration LAP = Duration.ofMillis(300);

    /** A caller pauses for up to this long, so that nearly each of its calls finds a new tick. */
    private static final Duration BETWEEN_TICKS = Duration.ofMillis(6);

    private InterfaceCost() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Scale scale = Scale.of(arguments);
        Report report = new Report("interface-cost");
        String classPath = ApplicationLibraries.classPath("boot,jdbc", true);
        String selection = System.getProperty("interfaces");
        List<Interface> interfaces = selection == null
                ? List.of(Interface.values())
                : Stream.of(selection.split(",")).map(Interface::valueOf).toList();
        List<ClientProcess> applications = new ArrayList<>();
        try (RedisNodes nodes = RedisNodes.start(1)) {
            for (String name : ClientProcess.enginesAnd().reversed()) {
                applications.add(ClientProcess.jvm(name, LockingApplication.class.getName(), classPath));
                applications.getLast().send(nodes.addresses());
            }
            for (Interface way : interfaces) {
                applications.forEach(application -> warmUp(application, way, scale));
            }
            for (Interface way : interfaces) {
                applications.forEach(application -> application.ask(way.name()));
                for (int callers : List.of(LockingApplication.MOST_CALLERS, 1)) {
                    Runner.compete(nodes, runners(applications, way, callers), scale.pick(1, 11))
                            .forEach(row ->
                                    report.add(row.with("interface", way.name()).with("callers", callers)));
                }
            }
        } finally {
            applications.forEach(ClientProcess::close);
        }
        report.print();
    }

    /** The interfaces share most of their code. */
    private static void warmUp(ClientProcess application, Interface way, Scale scale) {
        application.ask(way.name());
        application.warmUp(scale.warmUpLocks() / 2);
    }

    private static List<Runner> runners(List<ClientProcess> applications, Interface way, int callers) {
        Duration pause = way == Interface.JOB ? BETWEEN_TICKS : Duration.ZERO;
        return applications.stream()
                .map(each -> new Runner(each.name(), () -> each.race(callers, LAP, pause)))
                .toList();
    }
}
