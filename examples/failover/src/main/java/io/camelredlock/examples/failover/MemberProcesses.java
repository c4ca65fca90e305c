// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.failover;

import io.camelredlock.examples.failover.Recording.Event;
import io.camelredlock.examples.failover.Recording.Kind;
import io.camelredlock.examples.failover.Recording.Term;
import io.camelredlock.testkit.JvmProcess;
import java.io.File;
import java.io.PrintStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Starts the members' JVMs and waits for their reports. */
final class MemberProcesses implements AutoCloseable {

    static final List<String> NAMES = List.of("A", "B", "C");
    static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Map<String, JvmProcess> processes = new HashMap<>();
    private final Recording recording;
    private final String[] arguments;
    private final PrintStream log;

    MemberProcesses(Recording recording, String nodes, boolean safe, PrintStream log) {
        this.recording = recording;
        this.arguments = new String[] {nodes, recording.ledger.toString(), Boolean.toString(safe)};
        this.log = log;
    }

    static ConditionFactory await(String event) {
        return Awaitility.await(event).atMost(TIMEOUT).pollInterval(Duration.ofMillis(20));
    }

    void start(List<String> names) {
        long since = System.nanoTime();
        for (String name : names) {
            recording.state(name, Kind.STARTING);
            recording.check(inboxOf(name).isDirectory() || inboxOf(name).mkdirs(), "could not create " + inboxOf(name));
            processes.put(
                    name,
                    JvmProcess.of(Member.class)
                            .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx96m")
                            .jvmOptions("-Dorg.slf4j.simpleLogger.showDateTime=true")
                            .arguments(name)
                            .arguments(arguments)
                            .arguments(inboxOf(name).getPath())
                            .onLine(line -> Probe.parse(name, line).ifPresent(recording::add))
                            .onErrorLine(line -> log.println(name + " " + line))
                            .start());
        }
        names.forEach(name -> awaitReport(name, since, Kind.RUNNING));
    }

    /** Stands for the place where the member has mounted a shared folder. */
    File inboxOf(String name) {
        return new File(recording.ledger + ".inboxes", name);
    }

    JvmProcess get(String name) {
        return Objects.requireNonNull(processes.get(name), name);
    }

    Event awaitReport(String name, long since, Kind... kinds) {
        return first(
                name + " reports " + List.of(kinds),
                () -> recording.events(kinds).filter(event -> event.process().equals(name) && event.nanos() >= since));
    }

    Term awaitLeader(long since) {
        return first("a member leads", () -> recording.terms().stream().filter(term -> term.from() >= since));
    }

    private static <T> T first(String event, Supplier<Stream<T>> matches) {
        return await(event)
                .until(() -> matches.get().findFirst(), Optional::isPresent)
                .orElseThrow();
    }

    @Override
    public void close() {
        processes.values().forEach(JvmProcess::close);
    }
}
