// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.failover;

import io.camelredlock.examples.failover.Recording.Gap;
import io.camelredlock.examples.failover.Recording.Trigger;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.TerminalFailureException;

/**
 * Runs one route in three JVMs, plays the {@link Story}, and draws the run in {@code target/failover.html}. The exit
 * status is 0 if the route never had two owners and found a new one after each fault.
 */
public final class FailoverExample {

    private FailoverExample() {}

    /**
     * Takes {@code --sentinel} or {@code --cluster} instead of five independent nodes, and {@code break-safety} to fail
     * the check. {@code --failing} breaks a route of the leader, and {@code --pause} pauses all routes, both on one
     * node. {@code --balance} plays the {@link BalanceStory} instead.
     */
    public static void main(String[] arguments) throws IOException {
        List<String> words = new ArrayList<>(List.of(String.join(" ", arguments).split(" ")));
        if (words.equals(List.of("--balance"))) {
            System.exit(BalanceStory.run(Path.of("target").toAbsolutePath()) ? 0 : 1);
        }
        boolean safe = !words.remove("break-safety");
        words.remove("keep-safety");
        Deployment deployment = Deployment.of(String.join(" ", words));
        String files = Files.createDirectories(Path.of("target")).toAbsolutePath() + "/failover" + deployment.suffix
                + (safe ? "" : "-broken");
        boolean passed;
        try (RedisNodes redis = deployment.nodes.start()) {
            passed = run(deployment, redis, safe, files);
        }
        System.exit(passed ? 0 : 1);
    }

    private record Deployment(String suffix, String title, RedisNodes.Builder nodes, Consumer<Story> story) {

        boolean hasReplicas() {
            return suffix.equals("-sentinel") || suffix.equals("-cluster");
        }

        static Deployment of(String option) {
            RedisNodes.Builder nodes = RedisNodes.builder();
            return switch (option) {
                case "" -> new Deployment("", "5 Redis nodes", nodes.nodes(5), Story::onIndependentNodes);
                case "--failing" -> new Deployment("-failing", "one Redis", nodes.nodes(1), Story::withFailingLeaders);
                case "--pause" -> new Deployment("-pause", "one Redis", nodes.nodes(1), Story::withPause);
                case "--sentinel" ->
                    new Deployment("-sentinel", "Redis Sentinel", nodes.sentinel(), Story::behindSentinel);
                // With full coverage, all shards refuse writes while one of them has no master.
                case "--cluster" ->
                    new Deployment(
                            "-cluster",
                            "Redis Cluster",
                            nodes.cluster().arguments("--cluster-require-full-coverage", "no"),
                            Story::inCluster);
                default ->
                    throw new IllegalArgumentException(
                            "unexpected '" + option
                                    + "'; usage: [--sentinel | --cluster | --failing | --pause] [break-safety], or --balance alone");
            };
        }
    }

    private static boolean run(Deployment deployment, RedisNodes redis, boolean safe, String files) throws IOException {
        Recording recording = new Recording(Path.of(files + "-ledger.txt"));
        Files.deleteIfExists(recording.ledger);
        List<RedisNode> servers = deployment.hasReplicas() ? redis.replication().servers() : redis.all();
        recording.say("three members start with nodes=" + redis.addresses());
        try (PrintStream log = new PrintStream(files + "-members.log", StandardCharsets.UTF_8);
                MemberProcesses members = new MemberProcesses(recording, redis.addresses(), safe, log)) {
            Consumer<Story> story = safe ? deployment.story : Story::freezeLeader;
            story.accept(new Story(redis, servers, members, recording));
        } catch (ConditionTimeoutException | TerminalFailureException e) {
            recording.problems.add(e.getMessage() + "; see " + files + "-members.log");
        }
        List<String> overlaps = Overlaps.find(recording.terms(), recording.ticks());
        recording.problems.addAll(new LinkedHashSet<>(overlaps));
        recording.problems.forEach(problem -> System.out.println("WRONG: " + problem));
        Files.writeString(Path.of(files + ".html"), Picture.page(deployment.title, recording, overlaps.size()));
        System.out.println("The timeline is in " + files + ".html");
        System.out.println(result(recording, servers.size(), overlaps.size()));
        return recording.problems.isEmpty();
    }

    private static String result(Recording recording, int nodes, int overlaps) {
        Function<Trigger, Long> longest = trigger -> recording.gaps.stream()
                .filter(gap -> gap.trigger() == trigger)
                .mapToLong(Gap::millis)
                .max()
                .orElse(-1);
        return """
                RESULT {"nodes":%s,"members":3,"faults":%s,"failovers":%s,"overlaps":%s,"ticksAccepted":%s,"ticksRefused":%s,\
                "crashFailoverMsMax":%s,"waitedFailoverMsMax":%s,"orderlyHandoverMsMax":%s}""".formatted(
                        nodes,
                        recording.faults,
                        recording.gaps.size(),
                        overlaps,
                        recording.countTicks(true),
                        recording.countTicks(false),
                        longest.apply(Trigger.KILL),
                        longest.apply(Trigger.FREEZE),
                        longest.apply(Trigger.STOP));
    }
}
