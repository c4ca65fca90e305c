// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockException;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisOptionsBuilder;
import io.camelredlock.jedis.JedisRedlock;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A member that runs on today's classes and on the previous release. It answers each command on standard input with
 * one line, and reports to the {@link OwnershipLog} when it owns the lock {@code orders} or the leadership {@code
 * reports}.
 *
 * <p>The arguments are {@code name=value}: nodes, and optionally previousNodes, clusterId, username, password,
 * takeover, addressLag, ttl and maxTtl (milliseconds). With {@code ttl=default} the engine has its default times.
 */
final class PortableMember {

    static final String OWNED = "owned ";
    static final String LOCK = "orders";
    static final String LEADERSHIP = "reports";

    private final Redlock redlock;
    private final LeaderElection election;
    private volatile Optional<Lease> held = Optional.empty();

    private PortableMember(Redlock redlock) {
        this.redlock = redlock;
        this.election = redlock.election(LEADERSHIP, new ElectionListener() {});
    }

    /** Answers one line of standard input, which is split at its first blank. */
    interface Commands {
        Object answer(String[] words) throws Exception;
    }

    public static void main(String[] arguments) throws Exception {
        try (Redlock redlock = connect(arguments)) {
            PortableMember member = new PortableMember(redlock);
            watch(LOCK, member::lockToken);
            watch(LEADERSHIP, member.election::fencingToken);
            serve(redlock, member::answer);
        }
    }

    static void serve(Redlock redlock, Commands commands) throws Exception {
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            try {
                System.out.println(
                        switch (line) {
                            case "origin" ->
                                Redlock.class
                                        .getProtectionDomain()
                                        .getCodeSource()
                                        .getLocation();
                            case "conditions" -> redlock.nodeConditions().values();
                            default -> commands.answer(line.split(" ", 2));
                        });
            } catch (RedlockException failed) {
                System.out.println(failed.toString().replace('\n', ' '));
            }
        }
    }

    static Redlock connect(String[] arguments) {
        Map<String, String> settings = Stream.of(arguments)
                .map(argument -> argument.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        JedisOptionsBuilder nodes = JedisOptions.builder().nodes(settings.getOrDefault("nodes", ""));
        Optional.ofNullable(settings.get("previousNodes")).ifPresent(nodes::previousNodes);
        Optional.ofNullable(settings.get("clusterId")).ifPresent(nodes::clusterId);
        Optional.ofNullable(settings.get("username")).ifPresent(nodes::username);
        Optional.ofNullable(settings.get("password")).ifPresent(nodes::password);
        Optional.ofNullable(settings.get("addressLag"))
                .map(Long::parseLong)
                .map(Duration::ofMillis)
                .ifPresent(nodes::addressLag);
        Takeover takeover = Optional.ofNullable(settings.get("takeover"))
                .map(Takeover::valueOf)
                .orElse(RedlockOptions.defaults().takeover());
        if ("default".equals(settings.get("ttl"))) {
            return JedisRedlock.connect(
                    nodes.build(), RedlockOptions.builder().takeover(takeover).build());
        }
        Duration ttl = Duration.ofMillis(Long.parseLong(settings.getOrDefault("ttl", "3000")));
        var options = RedlockOptions.builder()
                .ttl(ttl)
                .driftFactor(0.05)
                .nodeTimeout(ttl.dividedBy(4))
                .takeover(takeover);
        Optional.ofNullable(settings.get("maxTtl"))
                .map(Long::parseLong)
                .map(Duration::ofMillis)
                .ifPresent(options::maxTtl);
        return JedisRedlock.connect(nodes.build(), options.build());
    }

    private Object answer(String[] words) throws InterruptedException {
        Duration ttl = redlock.options().ttl();
        return switch (words[0]) {
            case "try" -> keep(redlock.tryAcquire(LOCK));
            case "acquire" -> acquire();
            case "adopt" -> keep(Optional.of(redlock.adopt(words[1])));
            case "handover" -> held.orElseThrow().handover(ttl);
            case "release" -> held.orElseThrow().release();
            case "holds" -> lockToken().isPresent();
            case "force" -> redlock.forceRelease(Resource.lock(LOCK)).wasHeld();
            case "cycle" -> cycle(Integer.parseInt(words[1]));
            case "crowd" -> crowd(Duration.ofMillis(Long.parseLong(words[1])));
            case "compete" -> compete();
            case "resign" -> resign();
            case "leads" -> sample(LEADERSHIP, election::fencingToken);
            case "id" -> election.memberId();
            case "leader" -> election.leader().orElse("nobody");
            default -> throw new IllegalArgumentException("unknown command " + words[0]);
        };
    }

    private boolean acquire() throws InterruptedException {
        return keep(redlock.acquire(redlock.request(LOCK).timeout(Duration.ofSeconds(40))));
    }

    private boolean keep(Optional<Lease> lease) {
        if (lease.isPresent()) {
            held = lease;
            sample(LOCK, this::lockToken);
        }
        return lease.isPresent();
    }

    /** Acquires, extends and releases the lock. The pause lets a waiter in. */
    private int cycle(int times) throws InterruptedException {
        int done = 0;
        for (; done < times && acquire(); done++) {
            held.orElseThrow().extend(redlock.options().ttl());
            held.orElseThrow().release();
            pause();
        }
        return done;
    }

    /** Lets eight callers hold the lock briefly, again and again. Returns how often they did. */
    private int crowd(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        Queue<String> holds = new ConcurrentLinkedQueue<>();
        try (ExecutorService callers = Executors.newCachedThreadPool()) {
            for (int caller = 0; caller < 8; caller++) {
                callers.execute(() -> {
                    while (System.nanoTime() - end < 0) {
                        holdBriefly().ifPresent(holds::add);
                    }
                });
            }
        }
        holds.forEach(System.out::println);
        return holds.size();
    }

    private Optional<String> holdBriefly() {
        try (Lease lease = redlock.acquireAsync(redlock.request(LOCK)).join().orElseThrow()) {
            long from = System.nanoTime();
            LockSupport.parkNanos(100_000);
            String owned = OWNED + LOCK + " " + lease.fencingToken() + " " + from + " " + System.nanoTime();
            return lease.isValid() ? Optional.of(owned) : Optional.empty();
        }
    }

    private boolean compete() {
        election.start();
        election.enable();
        return true;
    }

    private boolean resign() {
        election.disable(CompletableFuture.completedStage(null))
                .toCompletableFuture()
                .join();
        return true;
    }

    private OptionalLong lockToken() {
        return held.stream()
                .filter(Lease::isValid)
                .mapToLong(Lease::fencingToken)
                .findAny();
    }

    private static void watch(String resource, Supplier<OptionalLong> token) {
        Thread thread = new Thread(() -> {
            while (true) {
                sample(resource, token);
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    /** Both times lie between two checks, so a pause of this JVM cannot stretch the interval beyond the ownership. */
    private static boolean sample(String resource, Supplier<OptionalLong> token) {
        OptionalLong before = token.get();
        long from = System.nanoTime();
        pause();
        long to = System.nanoTime();
        boolean owned = before.isPresent() && before.equals(token.get());
        if (owned) {
            System.out.println(OWNED + resource + " " + before.getAsLong() + " " + from + " " + to);
        }
        return owned;
    }

    private static void pause() {
        LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
    }
}
