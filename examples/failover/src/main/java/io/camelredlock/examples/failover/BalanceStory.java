// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.failover;

import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * Members join, die and stop. After each step, the remaining members must run equal shares of the twelve partitions.
 */
final class BalanceStory implements AutoCloseable {

    /** One event with its time, how many partitions moved, and the resulting shares. */
    record Step(String label, long nanos, int moves, String shares) {}

    /** How long the members work after each step, so that the picture shows the shares. */
    private static final Duration WATCH = Duration.ofSeconds(Long.getLong("failover.watchSeconds", 5));

    private final RedisNodes redis = RedisNodes.start(1);
    private final Map<String, JvmProcess> members = new TreeMap<>();
    private final List<Step> steps = new ArrayList<>();
    private final long start = System.nanoTime();
    private final Path ledgers;
    private final PrintStream log;

    private BalanceStory(Path ledgers, PrintStream log) {
        this.ledgers = ledgers;
        this.log = log;
    }

    /** Plays the story and draws it. Returns true if no partition had two owners at once. */
    static boolean run(Path target) throws IOException {
        Path ledgers = Files.createDirectories(target.resolve("failover-balance-ledgers"));
        PartitionLedgers.deleteLedgers(ledgers);
        Path logFile = target.resolve("failover-balance-members.log");
        System.out.println("The members log to " + logFile);
        try (PrintStream log = new PrintStream(logFile.toFile(), StandardCharsets.UTF_8);
                BalanceStory story = new BalanceStory(ledgers, log)) {
            story.join("A");
            story.join("B");
            story.join("C");
            story.kill("B");
            story.stop("A");
            return story.report(target.resolve("failover-balance.svg"));
        }
    }

    private void join(String name) throws IOException {
        AtomicBoolean started = new AtomicBoolean();
        members.put(
                name,
                JvmProcess.of(PartitionMember.class)
                        .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx96m")
                        .jvmOptions("-Dorg.slf4j.simpleLogger.showDateTime=true")
                        .jvmOptions(camelOptions())
                        .arguments(name, redis.addresses(), ledgers.toString())
                        .onErrorLine(line -> {
                            log.println(name + " " + line);
                            started.compareAndSet(false, line.matches(".*Apache Camel .* started in .*"));
                        })
                        .start());
        MemberProcesses.await(name + " has started").untilTrue(started);
        settle(name + " joins", () -> {});
    }

    /** The members inherit this JVM's {@code camel.*} properties. */
    private static String[] camelOptions() {
        return System.getProperties().stringPropertyNames().stream()
                .filter(key -> key.startsWith("camel."))
                .map(key -> "-D" + key + "=" + System.getProperty(key))
                .toArray(String[]::new);
    }

    private void kill(String name) throws IOException {
        settle(name + " is killed", Objects.requireNonNull(members.remove(name))::close);
    }

    private void stop(String name) throws IOException {
        try (JvmProcess member = Objects.requireNonNull(members.remove(name))) {
            settle(name + " stops", member::terminate);
        }
    }

    /** Runs the action, then waits until every member has worked on its share for a while. */
    private void settle(String label, Runnable action) throws IOException {
        int movesBefore = steps.stream().mapToInt(Step::moves).sum();
        long since = say(label);
        action.run();
        Map<String, Integer> equal = new TreeMap<>();
        members.keySet().forEach(name -> equal.put(name, PartitionLedgers.COUNT / members.size()));
        awaitShares(equal, since);
        awaitShares(equal, System.nanoTime() + WATCH.toNanos());

        int moves = PartitionLedgers.read(ledgers).moves() - movesBefore;
        String shares = equal.entrySet().stream()
                .map(share -> share.getKey() + " " + share.getValue())
                .collect(Collectors.joining(", "));
        steps.add(new Step(label, since, moves, shares));
        say(moves + " partitions moved; the shares are " + shares);
    }

    private void awaitShares(Map<String, Integer> shares, long since) {
        MemberProcesses.await("the shares are " + shares)
                .pollInterval(Duration.ofMillis(200))
                .until(() -> PartitionLedgers.read(ledgers).sharesSince(since), shares::equals);
    }

    private boolean report(Path picture) throws IOException {
        PartitionLedgers partitions = PartitionLedgers.read(ledgers);
        Files.writeString(picture, BalancePicture.draw(partitions, steps, System.nanoTime()));
        System.out.println("The picture is in " + picture);
        System.out.printf(
                Locale.ROOT,
                "RESULT {\"partitions\":%d,\"moves\":%s,\"overlaps\":%d}%n",
                PartitionLedgers.COUNT,
                steps.stream().map(Step::moves).toList(),
                partitions.overlaps());
        return partitions.overlaps() == 0;
    }

    private long say(String text) {
        long now = System.nanoTime();
        System.out.printf(Locale.ROOT, "%5.1f s  %s%n", (now - start) / 1e9, text);
        return now;
    }

    @Override
    public void close() {
        members.values().forEach(JvmProcess::close);
        redis.close();
    }
}
