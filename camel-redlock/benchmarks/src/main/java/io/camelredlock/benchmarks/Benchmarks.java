// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.testkit.JvmProcess;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs benchmarks one after the other, each in a JVM of its own: those named as arguments, or all of them. {@code
 * quick} among the arguments makes each short, and {@code embedded} selects the test kit's Redis instead of the
 * installed one. {@code baseline=FOLDER} adds the engine of an earlier release, whose jars are in that folder, to the
 * clients that run in processes. Any other {@code NAME=VALUE} is a setting of a benchmark. The exit status is 0 if all
 * finished.
 */
public final class Benchmarks {

    private static final String QUICK = "quick";
    private static final String EVERYTHING = "all";
    private static final String EMBEDDED = "embedded";
    private static final List<String> ALL = List.of(
            "HandOver",
            "QuickTakeover",
            "PauseCosts",
            "Pairs",
            "OwnCores",
            "NextHolder",
            "NextLeader",
            "ManyLeases",
            "ManyWaiters",
            "ManyMembers",
            "EventCosts",
            "MemberEvents",
            "IdleCost",
            "Regressions",
            "RedisCost",
            "Spreading",
            "OnceCost",
            "ManyMarks",
            "BusyPermits",
            "MessageCost",
            "StepCost",
            "InterfaceCost",
            "StartCost",
            "HotKey");
    private static final Duration LONGEST = Duration.ofHours(1);

    private Benchmarks() {}

    public static void main(String[] arguments) {
        List<String> words = Arrays.stream(arguments)
                .flatMap(argument -> Arrays.stream(argument.split(" ")))
                .filter(word -> !word.isBlank())
                .toList();
        List<String> named = words.stream()
                .filter(word -> !List.of(QUICK, EVERYTHING, EMBEDDED).contains(word) && !word.contains("="))
                .toList();
        String[] scale = words.contains(QUICK) ? new String[] {QUICK} : new String[0];
        Optional<Path> server = words.contains(EMBEDDED) ? Optional.empty() : installedServer();
        System.out.println("Redis: "
                + server.map(Path::toString)
                        .orElse("the test kit's, which runs scripts at half the usual speed on Linux"));
        List<String> options = new ArrayList<>(List.of("-Dorg.slf4j.simpleLogger.defaultLogLevel=off"));
        server.ifPresent(binary -> options.add("-Dredis.binary=" + binary));
        words.stream().filter(word -> word.contains("=")).forEach(word -> options.add("-D" + word));
        boolean isComplete = true;
        for (String name : named.isEmpty() ? ALL : named) {
            isComplete &= run(name, options, scale);
        }
        System.exit(isComplete ? 0 : 1);
    }

    private static Optional<Path> installedServer() {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(folder -> Path.of(folder, "redis-server"))
                .filter(Files::isExecutable)
                .findFirst();
    }

    private static boolean run(String name, List<String> options, String... scale) {
        String mainClass = Benchmarks.class.getPackageName() + "." + name;
        try (JvmProcess jvm = JvmProcess.of(mainClass)
                .arguments(scale)
                .jvmOptions(options.toArray(String[]::new))
                .onLine(System.out::println)
                .start()) {
            return jvm.awaitExit(LONGEST).orElse(1) == 0;
        }
    }
}
