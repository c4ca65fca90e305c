// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.routes;

import io.camelredlock.testkit.FreePorts;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A PostgreSQL on the loopback address, which ends with this JVM. */
public final class Postgres {

    public static final String HOST = "127.0.0.1";

    /** PostgreSQL refuses to run as root. */
    private static final boolean NEEDS_OTHER_USER =
            System.getProperty("user.name").equals("root");

    private final Path programs;
    private final Path data;
    private final int port = FreePorts.next();
    private final String options;

    private Postgres(Path programs, String... settings) throws IOException {
        this.programs = programs;
        this.data = Files.createTempDirectory("redlock-postgres");
        this.options = Stream.concat(
                        Stream.of("unix_socket_directories=", "listen_addresses=" + HOST, "port=" + port),
                        Stream.of(settings))
                .collect(Collectors.joining(" -c ", "-c ", ""));
    }

    /** Starts it with settings such as {@code fsync=off}. Returns its port, or empty if PostgreSQL is not installed. */
    public static Optional<Integer> start(String... settings) throws IOException {
        return startServer(settings).map(Postgres::port);
    }

    /** Does the same for a caller that will restart the server. */
    public static Optional<Postgres> startServer(String... settings) throws IOException {
        File[] ofDebian = new File("/usr/lib/postgresql").listFiles();
        Optional<Path> programs = Stream.concat(
                        Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                                .map(Path::of),
                        Stream.ofNullable(ofDebian)
                                .flatMap(Stream::of)
                                .map(release -> release.toPath().resolve("bin")))
                .filter(folder -> Files.isExecutable(folder.resolve("initdb")))
                .findFirst();
        return programs.isEmpty() ? Optional.empty() : Optional.of(new Postgres(programs.get(), settings).create());
    }

    public static String url(int port) {
        return "jdbc:postgresql://" + HOST + ":" + port + "/postgres?user=camel";
    }

    public int port() {
        return port;
    }

    private Postgres create() throws IOException {
        Runtime.getRuntime().addShutdownHook(new Thread(this::remove));
        if (NEEDS_OTHER_USER) {
            Files.setOwner(
                    data, data.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
        }
        run("initdb", "--no-sync", "--auth=trust", "--username=camel");
        listen();
        return this;
    }

    /** Starts the server on its data and its port, also after a {@link #stop}. */
    public void listen() throws IOException {
        run("pg_ctl", "--wait", "--log=server.log", "--options=" + options, "start");
    }

    /** Ends the server as a crash does. */
    public void stop() throws IOException {
        run("pg_ctl", "--mode=immediate", "stop");
    }

    private void remove() {
        try {
            if (Files.exists(data.resolve("postmaster.pid"))) {
                stop();
            }
            deleteData();
        } catch (IOException failure) {
            throw new UncheckedIOException("Cannot remove the PostgreSQL in " + data, failure);
        }
    }

    private void deleteData() throws IOException {
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private void run(String program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(NEEDS_OTHER_USER ? List.of("runuser", "-u", "nobody", "--") : List.of());
        command.add(programs.resolve(program).toString());
        command.add("--pgdata=" + data);
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command)
                .directory(data.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(command + " failed: " + output);
        }
    }
}
