// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.server;

import io.camelredlock.testkit.NotPossibleHereException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

/** The port of Redis 5 to Windows in the jar redlock-redis-windows: how to find it, and what it cannot do. */
public final class WindowsPort {

    /** The POM of that jar checks the same hash. */
    static final String SHA_256 = "79cd623a9999d75e944e8d2509547ddeee67a2c6c7b88d11d1137eb57fec10a0";

    /** The name on disk, which is short enough for the process list of Windows to show it whole. */
    static final String FILE = "redis-server-5.0.14.1.exe";

    /** It lies in a package, because a user's own jar of embedded-redis may have that name at its root. */
    static final String RESOURCE = "io/camelredlock/redis/windows/redis-server-5.0.14.1-windows-amd64.exe";

    private WindowsPort() {}

    /** Fails if the user has excluded the jar. */
    static void requireJar(ClassLoader loader) {
        if (loader.getResource(RESOURCE) == null) {
            String message = "the test kit has no Redis for Windows, because io.camelredlock:redlock-redis-windows is"
                    + " not on the class path; add it in the version of redlock-testkit, or name your own"
                    + " redis-server with -Dredis.binary=PATH";
            throw new UncheckedIOException(message, new IOException(message));
        }
    }

    static boolean isIntact(Path program) throws IOException {
        if (!Files.isRegularFile(program)) {
            return false;
        }
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(program));
            return HexFormat.of().formatHex(hash).equals(SHA_256);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JVM must have SHA-256", impossible);
        }
    }

    /**
     * Returns the command line for this port, or skips the test. Without persistence, the port reserves no memory for
     * its imitation of fork. It then refuses the options of persistence, even those that switch it off.
     */
    static List<String> commandLine(ServerSettings settings) {
        List<String> line = new ArrayList<>(List.of("--persistence-available", "no"));
        for (List<String> option : options(settings.commandLine())) {
            String text = String.join(" ", option).strip().toLowerCase(Locale.ROOT);
            if (!text.matches("--save( \"\")?|--appendonly no")) {
                requireSupport(text);
                line.addAll(option);
            }
        }
        return line;
    }

    /** Splits a command line before each {@code --name}. */
    private static List<List<String>> options(List<String> words) {
        List<List<String>> options = new ArrayList<>();
        for (String word : words) {
            if (word.startsWith("--") || options.isEmpty()) {
                options.add(new ArrayList<>());
            }
            options.getLast().add(word);
        }
        return options;
    }

    private static void requireSupport(String option) {
        if (option.matches("--(save |append|aof-|auto-aof-).*")) {
            throw lacks("runs without persistence");
        }
        if (option.matches("--(replicaof|slaveof) .*")) {
            throw lacks("runs without persistence, which replicas need");
        }
        if (option.startsWith("--tls-")) {
            throw lacks("has no TLS");
        }
        if (option.matches("--cluster-enabled yes|--sentinel.*")) {
            throw onlyIndependent();
        }
    }

    public static NotPossibleHereException onlyIndependent() {
        return lacks("camel-redlock accepts neither behind Sentinel nor in a Redis Cluster");
    }

    private static NotPossibleHereException lacks(String what) {
        return Unavailable.because(
                "on Windows the test kit brings a Redis 5 that " + what + "; run this test on Linux or macOS");
    }
}
