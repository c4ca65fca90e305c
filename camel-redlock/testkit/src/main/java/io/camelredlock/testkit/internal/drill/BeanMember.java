// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.drill;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.camelredlock.testkit.FreePorts;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.LeaderChangeDrill;
import io.camelredlock.testkit.NodeLinks;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The drill's end of one member: a JVM that runs {@link ProbedApplication}, with its own link to Redis, port and log.
 */
public final class BeanMember implements AutoCloseable {

    private final int number;
    private final int port = FreePorts.next();
    private final NodeLinks links;
    private final PrintStream log;
    private final Map<Long, ObservedCall> calls = new ConcurrentHashMap<>();
    private final JvmProcess jvm;
    private volatile boolean isReady;
    private volatile String failure = "";
    private boolean isMeantToEnd;

    BeanMember(int number, NodeLinks links, Path logs, JvmProcess.Builder application, Map<String, String> ofUser) {
        this.number = number;
        this.links = links;
        try {
            log = new PrintStream(logs.resolve("member-" + number + ".log").toFile(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("The drill cannot write a log in " + logs, e);
        }
        Map<String, String> properties = LeaderChangeDrill.properties(links.addresses());
        properties.put("server.port", Integer.toString(port));
        // Spring Boot turns these two off in a test, but would not take this JVM for one.
        properties.put("spring.devtools.restart.enabled", "false");
        properties.put("spring.docker.compose.enabled", "false");
        properties.putAll(ofUser);
        properties.forEach((name, value) -> application.jvmOptions("-D" + name + "=" + value));
        jvm = application.onLine(this::read).onErrorLine(log::println).start();
    }

    private void read(String output) {
        log.println(output);
        ProbeLine.parse(output).ifPresent(line -> {
            switch (line.kind()) {
                case READY -> isReady = true;
                case FAILED_TO_START -> failure = " " + line.details().getFirst();
                default ->
                    calls.computeIfAbsent(line.call(), _ -> new ObservedCall(number))
                            .add(line);
            }
        });
    }

    int port() {
        return port;
    }

    boolean isReady() {
        return isReady;
    }

    Stream<ObservedCall> calls() {
        return calls.values().stream();
    }

    public NodeLinks links() {
        return links;
    }

    /** Once this is false, all of the member's output has been read. */
    public boolean isAlive() {
        return jvm.awaitExit(Duration.ZERO).isEmpty();
    }

    void requireNoUnaskedEnd() {
        if (!isMeantToEnd) {
            jvm.awaitExit(Duration.ZERO).ifPresent(status -> {
                throw new AssertionError("Member " + number + (isReady ? " has ended by itself" : " did not start")
                        + ", with the exit status " + status + "." + failure);
            });
        }
    }

    void tell(String command) {
        try {
            jvm.send(command);
        } catch (UncheckedIOException ended) {
            // The next wait reports an end that the drill has not asked for.
        }
    }

    public void letGo() {
        tell(CallProbe.GO);
    }

    public void terminate() {
        isMeantToEnd = true;
        jvm.terminate();
    }

    public void kill() {
        isMeantToEnd = true;
        jvm.kill();
    }

    @Override
    public void close() {
        try (log) {
            jvm.close();
        }
    }
}
