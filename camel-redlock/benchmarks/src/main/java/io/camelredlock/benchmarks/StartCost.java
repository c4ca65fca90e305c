// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.clients.ClientProcess;
import io.camelredlock.benchmarks.routes.CallingRoutes.Shape;
import io.camelredlock.benchmarks.routes.StartingMember;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Measures the CPU time of a start with many routes that call each other, beside plain Camel. Each sample has a new JVM, because a
 * real start is cold too. Select with {@code shapes=diamond,circle}, {@code routes=100} or {@code parts=start}.
 *
 * @param isLater whether the routes are added to a running context
 */
record StartCost(Shape shape, int routes, boolean isLater) {

    /** Seconds of CPU time: of the calling thread, and of the whole JVM with its compiler and collector. */
    private record Cpu(double thread, double jvm) {}

    /** The overview is the first after one more route, and so checks all routes again. */
    private record Sample(Cpu start, Cpu overview) {}

    public static void main(String[] arguments) throws IOException {
        Report report = new Report("start-cost");
        List<Shape> shapes = System.getProperty("shapes") == null
                ? List.of(Shape.values())
                : setting("shapes", "").stream()
                        .map(name -> Shape.valueOf(name.toUpperCase(Locale.ROOT)))
                        .toList();
        List<String> parts = setting("parts", "start,later");
        if (!List.of("start", "later").containsAll(parts)) {
            throw new IllegalArgumentException("parts may name start and later, but is " + parts);
        }
        for (String routes : setting("routes", Scale.of(arguments).isQuick() ? "20" : "100,1000")) {
            for (Shape shape : shapes) {
                for (String part : parts) {
                    new StartCost(shape, Integer.parseInt(routes), part.equals("later")).compare(report);
                }
            }
        }
        report.print();
    }

    private static List<String> setting(String name, String byDefault) {
        return List.of(System.getProperty(name, byDefault).split(",", -1));
    }

    private void compare(Report report) throws IOException {
        Cpu plain = sample(ClientProcess.PLAIN_CAMEL).start;
        for (String name : ClientProcess.enginesAnd()) {
            Sample ours = sample(name);
            report.add(new Row()
                    .with("shape", shape.name().toLowerCase(Locale.ROOT))
                    .with("routes", routes)
                    .with("part", isLater ? "later" : "start")
                    .with("client", name)
                    .with("plainSeconds", plain.jvm)
                    .with("seconds", ours.start.jvm)
                    .with("ratio", ours.start.jvm / plain.jvm)
                    .with("overviewSeconds", ours.overview.jvm)
                    .with("plainThreadSeconds", plain.thread)
                    .with("threadSeconds", ours.start.thread)
                    .with("overviewThreadSeconds", ours.overview.thread));
        }
    }

    private Sample sample(String name) throws IOException {
        boolean isPlain = name.equals(ClientProcess.PLAIN_CAMEL);
        Path folder = Files.createTempDirectory(Files.createDirectories(Path.of("target", "start-cost")), "");
        try (RedisNodes nodes = RedisNodes.start(1);
                ClientProcess jvm = ClientProcess.jvm(name, StartingMember.class)) {
            jvm.send(isPlain ? folder.toString() : nodes.addresses());
            jvm.send(folder.toString());
            jvm.ask(isLater ? "start" : "build");
            Cpu start = cpuOf(jvm, "add " + shape + " " + routes, "start");
            jvm.ask("addOne");
            return new Sample(start, isPlain ? new Cpu(0, 0) : cpuOf(jvm, "overview"));
        }
    }

    private static Cpu cpuOf(ClientProcess jvm, String... orders) {
        Duration before = jvm.cpuTime();
        long nanos = Stream.of(orders).mapToLong(jvm::ask).sum();
        return new Cpu(nanos / 1e9, jvm.cpuTime().minus(before).toMillis() / 1e3);
    }
}
