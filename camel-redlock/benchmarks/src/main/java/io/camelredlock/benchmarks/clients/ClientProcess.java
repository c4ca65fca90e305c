// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.clients;

import io.camelredlock.component.RedlockComponent;
import io.camelredlock.springboot.CurrentLock;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Scanner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A client in a process of its own. It takes the orders of {@link ClientMain}, and ends with its input. */
public final class ClientProcess implements AutoCloseable {

    /** The engine of an earlier release. The system property of this name is a folder with its jars. */
    public static final String BASELINE = "baseline";

    /** A JVM without the jar of the component, which would wrap its steps. */
    public static final String PLAIN_CAMEL = "plain Camel";

    private static final Path NODE_FOLDER = Path.of("target", "node-redlock");

    private final String name;
    private final Process process;
    private final PrintStream orders;
    private final Scanner replies;

    private ClientProcess(String name, String... command) throws IOException {
        this.name = name;
        this.process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        this.orders = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
        this.replies = new Scanner(process.getInputStream(), StandardCharsets.UTF_8);
    }

    /** The names of today's engine, of the baseline if there is one, and of these other clients. */
    public static List<String> enginesAnd(String... others) {
        Stream<String> engines =
                System.getProperty(BASELINE) == null ? Stream.of(Engine.NAME) : Stream.of(Engine.NAME, BASELINE);
        return Stream.concat(engines, Stream.of(others)).toList();
    }

    /** Starts node-redlock if it is available, and then the engines. */
    public static List<ClientProcess> enginesAndNodeRedlock() throws IOException, InterruptedException {
        List<ClientProcess> clients = new ArrayList<>(nodeRedlock().stream().toList());
        for (String name : enginesAnd()) {
            clients.add(jvm(name));
        }
        return clients;
    }

    private static String classPath(String name, String todays) {
        return switch (name) {
            case BASELINE ->
                Path.of(System.getProperty(BASELINE)) + File.separator + "*" + File.pathSeparator
                        + withoutPlugins(todays);
            case PLAIN_CAMEL -> withoutPlugins(todays);
            default -> todays;
        };
    }

    /** Removes the component and the starter, which Camel and Spring Boot would load wherever they stand. */
    private static String withoutPlugins(String classPath) {
        List<Path> plugins = Stream.of(RedlockComponent.class, CurrentLock.class)
                .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                .map(jar -> Path.of(URI.create(jar.toString())))
                .toList();
        return Stream.of(classPath.split(File.pathSeparator))
                .filter(entry -> !plugins.contains(Path.of(entry).toAbsolutePath()))
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** Starts a JVM with default settings for the {@link LockClient} of this name. */
    public static ClientProcess jvm(String name) throws IOException {
        return jvm(name, ClientMain.class);
    }

    /** Starts another program that answers each order with a number. */
    public static ClientProcess jvm(String name, Class<?> main) throws IOException {
        return jvm(name, main.getName(), System.getProperty("java.class.path"));
    }

    /** Starts such a program with other libraries than this JVM has. */
    public static ClientProcess jvm(String name, String main, String classPath) throws IOException {
        return new ClientProcess(
                name,
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xlog:disable",
                "-Xlog:all=warning:stderr", // On standard output, a warning of the JVM would pass for a reply.
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=off",
                "-cp",
                classPath(name, classPath),
                main,
                name);
    }

    /** Installs node-redlock with npm and starts it. Empty if Node.js or the packages are not available. */
    public static Optional<ClientProcess> nodeRedlock() throws InterruptedException {
        try (InputStream source = ClientProcess.class.getResourceAsStream("node-redlock.mjs")) {
            Path script = Files.createDirectories(NODE_FOLDER).resolve("client.mjs");
            Files.copy(source, script, StandardCopyOption.REPLACE_EXISTING);
            String install =
                    "npm install --silent --ignore-scripts --no-audit --prefix . redlock@5.0.0-beta.2 ioredis@6.2.0";
            Process npm = new ProcessBuilder(install.split(" "))
                    .directory(NODE_FOLDER.toFile())
                    .start();
            if (npm.waitFor() != 0) {
                throw new IOException("'" + install + "' failed");
            }
            return Optional.of(new ClientProcess("node-redlock", "node", script.toString()));
        } catch (IOException unavailable) {
            System.out.println("Skipping node-redlock: " + unavailable.getMessage());
            return Optional.empty();
        }
    }

    public String name() {
        return name;
    }

    public ClientProcess connect(String addresses) {
        ask("connect " + addresses);
        return this;
    }

    /** Takes and releases at least so many locks. */
    public void warmUp(int locks) {
        for (double done = 0; done < locks; ) {
            Lap lap = race(8, Duration.ofMillis(500));
            done += lap.pairs() + lap.failures();
        }
    }

    public Lap race(int callers, Duration length) {
        return race(callers, length, Duration.ZERO);
    }

    /** Each caller pauses for a random time of up to {@code pause} before each pair. */
    public Lap race(int callers, Duration length, Duration pause) {
        send("race " + callers + " " + length.toMillis() + " " + pause.toMillis());
        return Lap.parse(replies.nextLine());
    }

    /** Sends an order and returns the time in its reply. */
    public long ask(String order) {
        send(order);
        return awaitReply();
    }

    public void send(String order) {
        orders.println(order);
    }

    public long awaitReply() {
        return Long.parseLong(replies.nextLine());
    }

    public long pid() {
        return process.pid();
    }

    public Duration cpuTime() {
        return process.info().totalCpuDuration().orElseThrow();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
