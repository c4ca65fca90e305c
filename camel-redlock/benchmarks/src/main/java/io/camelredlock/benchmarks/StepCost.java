// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.clients.ClientProcess;
import io.camelredlock.benchmarks.routes.Effort;
import io.camelredlock.benchmarks.routes.StepRoutes;
import io.camelredlock.testkit.RedisNodes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures the cost of our wrapper for a trivial step, in an ordinary route and behind {@code master:}. A JVM with
 * camel-redlock takes turns with one that lacks its jar. A step costs a tenth of the difference between a line with
 * eleven steps and a line with one.
 */
final class StepCost {

    private static final int STEPS = 11;
    private static final List<String> ROUTES = List.of("timer:lines", "master:lines:timer:lines", "master:lines:file:");

    private final ClientProcess jvm;
    private final String route;
    private final List<Effort> withOneStep = new ArrayList<>();
    private final List<Effort> withAllSteps = new ArrayList<>();

    private StepCost(ClientProcess jvm, String route) {
        this.jvm = jvm;
        this.route = route;
    }

    public static void main(String[] arguments) throws Exception {
        Scale scale = Scale.of(arguments);
        Report report = new Report("step-cost");
        Path folder = Files.createTempDirectory(Files.createDirectories(Path.of("target", "step-cost")), "");
        List<ClientProcess> jvms = new ArrayList<>();
        try (RedisNodes nodes = RedisNodes.start(1)) {
            for (String name : ClientProcess.enginesAnd(ClientProcess.PLAIN_CAMEL)) {
                ClientProcess jvm = ClientProcess.jvm(name, StepRoutes.class);
                jvms.add(jvm);
                jvm.send(name.equals(ClientProcess.PLAIN_CAMEL) ? folder.toString() : nodes.addresses());
            }
            takeTurns(jvms, scale.pick(5, 200)); // warms the JVMs up
            Calm.await();
            List<StepCost> cases = takeTurns(jvms, scale.pick(5, 201));
            for (int i = 0; i < cases.size(); i += jvms.size()) {
                List<StepCost> ofRoute = cases.subList(i, i + jvms.size());
                ofRoute.forEach(each -> report.add(each.beside(ofRoute.get(jvms.size() - 1))));
            }
        } finally {
            jvms.forEach(ClientProcess::close);
        }
        report.print();
    }

    private static List<StepCost> takeTurns(List<ClientProcess> jvms, int turns) {
        List<StepCost> cases = ROUTES.stream()
                .flatMap(route -> jvms.stream().map(jvm -> new StepCost(jvm, route)))
                .toList();
        for (int turn = 0; turn < turns; turn++) {
            for (StepCost each : cases) {
                each.withOneStep.add(each.line(1));
                each.withAllSteps.add(each.line(STEPS));
            }
        }
        return cases;
    }

    private Effort line(int steps) {
        return new Effort(
                jvm.ask(route + " " + steps) / 1e3 / StepRoutes.LINES, jvm.ask("bytes") / 1e3 / StepRoutes.LINES);
    }

    private Effort step() {
        Effort one = Effort.median(withOneStep);
        Effort all = Effort.median(withAllSteps);
        return new Effort(
                (all.cpuMicros() - one.cpuMicros()) / (STEPS - 1), (all.kilobytes() - one.kilobytes()) / (STEPS - 1));
    }

    private Row beside(StepCost plain) {
        double lineMicros = Effort.median(withAllSteps).cpuMicros();
        return new Row()
                .with("route", route)
                .with("client", jvm.name())
                .with("stepNanos", step().cpuMicros() * 1e3)
                .with("stepRatio", step().cpuMicros() / plain.step().cpuMicros())
                .with("stepBytes", Math.round(step().kilobytes() * 1e3))
                .with("lineMicros", lineMicros)
                .with(
                        "lineRatio",
                        lineMicros / Effort.median(plain.withAllSteps).cpuMicros());
    }
}
