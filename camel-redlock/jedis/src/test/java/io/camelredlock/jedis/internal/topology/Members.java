// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.RedlockOptionsBuilder;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.spi.Metrics;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisOptionsBuilder;
import io.camelredlock.jedis.JedisRedlock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Engines that compete for one leadership, and a referee that counts the moments at which two of them lead. */
final class Members implements AutoCloseable, Metrics {

    static final Duration TTL = Duration.ofSeconds(4);

    final AtomicInteger overlaps = new AtomicInteger();
    final List<String> missedExtensions = new CopyOnWriteArrayList<>();

    private final List<Redlock> engines = new ArrayList<>();
    private final List<LeaderElection> elections = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService referee = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService callbacks = Executors.newCachedThreadPool();
    private final Future<?> sampling = referee.scheduleWithFixedDelay(this::sample, 0, 5, TimeUnit.MILLISECONDS);

    static JedisOptionsBuilder on(String nodes) {
        return JedisOptions.builder().nodes(nodes);
    }

    /** The node timeout leaves room for a busy machine. */
    static RedlockOptionsBuilder options() {
        return RedlockOptions.builder().ttl(TTL).nodeTimeout(TTL.dividedBy(4));
    }

    /** For tests of the takeover wait, which a roll call would end early. */
    static RedlockOptionsBuilder guarded() {
        return options().takeover(Takeover.GUARDED);
    }

    /** Gives a newcomer time to be admitted, but less than any takeover wait of the default options. */
    static void assertGetsFreeLock(Redlock engine) {
        assertThat(engine.acquireAsync(engine.request("free").timeout(Duration.ofSeconds(15)))
                        .join())
                .isPresent();
    }

    static ConditionFactory patiently() {
        return Awaitility.await()
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollInterval(Duration.ofMillis(20));
    }

    static void awaitCondition(Redlock engine, String... words) {
        patiently()
                .untilAsserted(() -> assertThat(engine.nodeConditions().values())
                        .allSatisfy(condition -> assertThat(condition).contains(words)));
    }

    static Redlock awaitVotes(Redlock engine) {
        patiently()
                .untilAsserted(
                        () -> assertThat(engine.nodeConditions().values()).containsOnly("ok"));
        return engine;
    }

    static Lease acquire(Redlock engine, String... names) throws InterruptedException {
        return engine.acquire(engine.request(names)
                        .timeout(Duration.ofSeconds(60))
                        .retryCount(RedlockOptions.UNLIMITED)
                        .autoExtend(true))
                .orElseThrow();
    }

    Redlock connect(JedisOptionsBuilder nodes) {
        return connect(nodes, options());
    }

    Redlock connect(JedisOptionsBuilder nodes, RedlockOptionsBuilder options) {
        Redlock engine = JedisRedlock.connect(
                nodes.build(),
                options.memberId("member-" + engines.size()).build(),
                Thread::new,
                callbacks,
                engines.isEmpty() ? this : Metrics.NONE);
        engines.add(engine);
        return engine;
    }

    /** Adds candidates, and returns the fencing token of the leader. */
    long compete(int candidates, JedisOptionsBuilder nodes) {
        return compete(candidates, nodes, options());
    }

    long compete(int candidates, JedisOptionsBuilder nodes, RedlockOptionsBuilder options) {
        for (int i = 0; i < candidates; i++) {
            LeaderElection election = awaitVotes(connect(nodes, options)).election("orders", new ElectionListener() {});
            elections.add(election);
            election.start();
        }
        return awaitTermAfter(0);
    }

    Redlock engine(int index) {
        return engines.get(index);
    }

    /** Stops a candidate in order, as its application would. */
    void stop(int candidate) {
        elections.get(candidate).stop(CompletableFuture.completedFuture(null));
        engine(candidate).close();
    }

    Optional<String> leaderSeenBy(int candidate) {
        return elections.get(candidate).leader();
    }

    /** The fencing tokens of the members that lead now. */
    List<Long> terms() {
        return elections.stream()
                .flatMap(election -> election.fencingToken().stream().boxed())
                .toList();
    }

    long awaitTermAfter(long term) {
        return patiently().until(() -> terms().stream().reduce(0L, Math::max), latest -> latest > term);
    }

    /** Waits for a term that outlasts any lease from before this call. It may be one that has survived a fault. */
    void awaitLastingTerm() {
        AtomicReference<List<Long>> latest = new AtomicReference<>(List.of());
        patiently().during(TTL.plusSeconds(1)).until(() -> {
            List<Long> terms = terms();
            return latest.getAndSet(terms).equals(terms) && !terms.isEmpty();
        });
    }

    /** Asserts that this term, and no other, lasts for the given time. */
    void assertLasts(long term, Duration time) {
        patiently()
                .failFast(() -> assertThat(terms()).containsExactly(term))
                .during(time)
                .until(() -> true);
    }

    /** Counts the extensions of the first member, which is the first leader if it competed alone. */
    @Override
    public void round(Verb verb, Result result, long nanos) {
        if (verb == Verb.EXTEND && result != Result.GRANTED) {
            missedExtensions.add(result + " after " + Duration.ofNanos(nanos));
        }
    }

    /** Two terms that both appear in two successive readings were valid at the same time. */
    private void sample() {
        List<Long> before = terms();
        if (terms().stream().filter(before::contains).count() > 1) {
            overlaps.incrementAndGet();
        }
    }

    /** Fails if two members ever led at once. */
    @Override
    public void close() {
        boolean wasSampling = !sampling.isDone();
        referee.shutdownNow();
        engines.forEach(Redlock::close);
        callbacks.shutdown();
        assertThat(wasSampling).isTrue();
        assertThat(overlaps).as("samples with two leaders").hasValue(0);
    }
}
