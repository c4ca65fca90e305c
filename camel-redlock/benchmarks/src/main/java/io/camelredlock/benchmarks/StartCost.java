// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import static io.camelredlock.benchmarks.clients.ClientProcess.PLAIN_CAMEL;

import io.camelredlock.benchmarks.clients.ClientProcess;
import io.camelredlock.benchmarks.routes.CallingRoutes.Shape;
import io.camelredlock.benchmarks.routes.StartingMember;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * Measures a whole process, from its launch until each clustered route has passed a message, beside camel-master with
 * Camel's file lock. Select with {@code applications=main:10,boot:100}, {@code shapes=diamond,circle} or
 * {@code samples=9}.
 *
 * @param runtime {@code main} for Camel Main, or {@code boot} for Spring Boot
 */
record StartCost(String runtime, int routes, Shape shape) {

    /** The overview is the first after one more route, and so checks all routes again. */
    private record Sample(double cpuSeconds, double seconds, double overviewCpuSeconds) {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Scale scale = Scale.of(arguments);
        Report report = new Report("start-cost");
        for (String application : setting("applications", "main:10,boot:10" + (scale.isQuick() ? "" : ",main:1000"))) {
            if (!application.matches("(main|boot):[1-9][0-9]+")) {
                throw new IllegalArgumentException(
                        "an application is main:ROUTES or boot:ROUTES, with at least 10 routes, but is " + application);
            }
            String[] words = application.split(":", -1);
            for (String shape : setting("shapes", "separate")) {
                new StartCost(words[0], Integer.parseInt(words[1]), Shape.valueOf(shape.toUpperCase(Locale.ROOT)))
                        .compare(scale, report);
            }
        }
        report.print();
    }

    private static List<String> setting(String name, String byDefault) {
        return List.of(System.getProperty(name, byDefault).split(",", -1));
    }

    /**
     * The clients take turns, so that other work on the machine slows all of them alike. The releases also change
     * places, so that each starts after plain Camel about as often as the other.
     */
    private void compare(Scale scale, Report report) throws IOException, InterruptedException {
        int count = Integer.getInteger("samples", scale.pick(1, routes < 1000 ? 5 : 3));
        String plainClassPath = ApplicationLibraries.classPath(runtime, false);
        String ourClassPath = ApplicationLibraries.classPath(runtime, true);
        List<Sample> plain = new ArrayList<>();
        Map<String, List<Sample>> ours = new LinkedHashMap<>();
        List<String> releases = ClientProcess.enginesAnd();
        for (int i = 0; i < count; i++) {
            plain.add(sample(PLAIN_CAMEL, plainClassPath));
            for (String name : i % 2 == 0 ? releases : releases.reversed()) {
                ours.computeIfAbsent(name, any -> new ArrayList<>()).add(sample(name, ourClassPath));
            }
        }
        ours.forEach((name, samples) -> report.add(new Row()
                .with("runtime", runtime)
                .with("routes", routes)
                .with("shape", shape.name().toLowerCase(Locale.ROOT))
                .with("client", name)
                .with("plainCpuSeconds", median(plain, Sample::cpuSeconds))
                .with("cpuSeconds", median(samples, Sample::cpuSeconds))
                .with("ratio", median(samples, Sample::cpuSeconds) / median(plain, Sample::cpuSeconds))
                .with("plainSeconds", median(plain, Sample::seconds))
                .with("seconds", median(samples, Sample::seconds))
                .with("overviewCpuSeconds", median(samples, Sample::overviewCpuSeconds))));
    }

    private static double median(List<Sample> samples, ToDoubleFunction<Sample> figure) {
        return Runner.median(samples.stream().mapToDouble(figure));
    }

    private Sample sample(String name, String classPath) throws IOException {
        try (RedisNodes nodes = RedisNodes.start(1)) {
            return sample(name, classPath, nodes, inboxes());
        }
    }

    private Sample sample(String name, String classPath, RedisNodes nodes, Path folder) throws IOException {
        boolean isPlain = name.equals(PLAIN_CAMEL);
        long launch = System.nanoTime();
        try (ClientProcess jvm = ClientProcess.jvm(name, StartingMember.class.getName(), classPath)) {
            jvm.send(isPlain ? folder.resolve("locks").toString() : nodes.addresses());
            jvm.send(folder.toString());
            jvm.ask(runtime + " " + shape + " " + routes);
            Duration cpu = jvm.cpuTime();
            double seconds = (System.nanoTime() - launch) / 1e9;
            return new Sample(cpu.toMillis() / 1e3, seconds, isPlain ? 0 : overviewCpuSeconds(jvm));
        }
    }

    /** Creates a folder with an inbox for each poller, and one file in each inbox. */
    private Path inboxes() throws IOException {
        Path folder = Files.createTempDirectory(Files.createDirectories(Path.of("target", "start-cost")), "");
        for (int i = 0; i < shape.pollersAmong(routes); i++) {
            Files.writeString(Files.createDirectory(folder.resolve("inbox" + i)).resolve("order" + i), "an order");
        }
        return folder;
    }

    private static double overviewCpuSeconds(ClientProcess jvm) {
        jvm.ask("addOne");
        Duration before = jvm.cpuTime();
        jvm.ask("overview");
        return jvm.cpuTime().minus(before).toMillis() / 1e3;
    }
}
