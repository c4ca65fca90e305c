// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.core.RedlockException;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.resps.ScanResult;
import redis.clients.jedis.util.SafeEncoder;

/**
 * The time and the memory that a million finished UUID keys take on one node, in five equal laps. The next row shows
 * the node three hours later: the benchmark deletes the keys that would have expired by then, which are the meta
 * hashes. Redis keeps its hash tables at the size of the peak, so the last row reloads the data. That gives the tables
 * of a node whose keys came over several days.
 */
final class ManyMarks {

    private static final int SENDERS = 32;
    private static final int LAPS = 5;
    private static final Duration LATER = Duration.ofHours(3);

    private final LongAdder failures = new LongAdder();
    private final RedisNodes nodes;
    private final long emptyBytes;

    private ManyMarks(RedisNodes nodes) {
        this.nodes = nodes;
        this.emptyBytes = usedBytes();
    }

    public static void main(String[] arguments) throws Exception {
        // A sixteenth of the keys fills the hash tables of Redis to the same degree.
        int lapKeys = Scale.of(arguments).pick(62_500, 1_000_000) / LAPS;
        Report report = new Report("many-marks");
        try (RedisNodes nodes = RedisNodes.start(1);
                NewKeys repository = new NewKeys(nodes.addresses())) {
            ManyMarks marks = new ManyMarks(nodes);
            for (int lap = 1; lap <= LAPS; lap++) {
                report.add(marks.lap(repository, lapKeys, lap * lapKeys));
            }
            deleteWhatExpiresSoon(nodes.get(0));
            report.add(marks.memory("3 h later", LAPS * lapKeys));
            nodes.get(0).ask(jedis -> jedis.sendBlockingCommand(() -> SafeEncoder.encode("DEBUG"), "RELOAD"));
            report.add(marks.memory("without a peak", LAPS * lapKeys));
        }
        report.print();
    }

    private Row lap(NewKeys repository, int keys, int total) throws InterruptedException {
        Usage before = Usage.now(nodes);
        finish(repository, keys);
        Usage after = Usage.now(nodes);
        return memory("now", total)
                .with("usPerKey", (after.nanos() - before.nanos()) / 1e3 / keys)
                .with("clientCpuUs", (after.clientNanos() - before.clientNanos()) / 1e3 / keys)
                .with("nodeCpuUs", (after.nodeMicros() - before.nodeMicros()) / keys)
                .with("failures", failures.sumThenReset());
    }

    private void finishOne(NewKeys repository) {
        try {
            repository.acquire(0).run();
        } catch (RedlockException | IllegalStateException failed) {
            failures.increment();
        }
    }

    private Row memory(String when, int keys) {
        long bytes = usedBytes();
        return new Row()
                .with("when", when)
                .with("keys", keys)
                .with("redisKeys", (long) nodes.get(0).ask(Jedis::dbSize))
                .with("redisMb", bytes / 1e6)
                .with("bytesPerKey", (bytes - emptyBytes) / keys);
    }

    private void finish(NewKeys repository, int keys) throws InterruptedException {
        ExecutorService senders = Executors.newFixedThreadPool(SENDERS);
        AtomicInteger sent = new AtomicInteger();
        for (int sender = 0; sender < SENDERS; sender++) {
            senders.execute(() -> {
                while (sent.incrementAndGet() <= keys) {
                    finishOne(repository);
                }
            });
        }
        senders.shutdown();
        if (!senders.awaitTermination(1, TimeUnit.HOURS)) {
            throw new IllegalStateException("the senders did not finish within an hour");
        }
    }

    private long usedBytes() {
        return Long.parseLong(nodes.get(0).info("used_memory"));
    }

    private static void deleteWhatExpiresSoon(RedisNode node) {
        try (Jedis jedis = node.jedis()) {
            ScanResult<String> page = new ScanResult<>(ScanParams.SCAN_POINTER_START, List.of());
            do {
                page = jedis.scan(page.getCursor(), new ScanParams().count(1_000));
                deleteWhatExpiresSoon(page.getResult(), jedis.pipelined());
            } while (!page.isCompleteIteration());
        }
    }

    private static void deleteWhatExpiresSoon(List<String> keys, Pipeline pipeline) {
        List<Response<Long>> millisLeft = keys.stream().map(pipeline::pttl).toList();
        pipeline.sync();
        for (int i = 0; i < keys.size(); i++) {
            long left = millisLeft.get(i).get();
            if (left >= 0 && left < LATER.toMillis()) {
                pipeline.del(keys.get(i));
            }
        }
        pipeline.sync();
    }
}
