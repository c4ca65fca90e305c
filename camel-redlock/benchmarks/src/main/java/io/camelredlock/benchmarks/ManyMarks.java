// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.resps.ScanResult;

/**
 * The time and the memory that a million finished UUID keys take on one node, in five equal laps. The last row shows the node three
 * hours later: the benchmark deletes the keys that would have expired by then, which are the meta hashes.
 */
final class ManyMarks {

    private static final int LAPS = 5;
    private static final Duration LATER = Duration.ofHours(3);

    private ManyMarks() {}

    public static void main(String[] arguments) throws Exception {
        int lapKeys = Scale.of(arguments).pick(50_000, 1_000_000) / LAPS;
        Report report = new Report("many-marks");
        try (RedisNodes nodes = RedisNodes.start(1);
                NewKeys repository = new NewKeys(nodes)) {
            RedisNode node = nodes.get(0);
            for (int lap = 1; lap <= LAPS; lap++) {
                Usage before = Usage.now(nodes);
                ManyKeys.sendUntil(
                        new AtomicInteger(),
                        lapKeys,
                        key -> repository.acquire(key).run());
                Usage after = Usage.now(nodes);
                report.add(memory("now", lap * lapKeys, node)
                        .with("usPerKey", (after.nanos() - before.nanos()) / 1e3 / lapKeys)
                        .with("clientCpuUs", (after.clientNanos() - before.clientNanos()) / 1e3 / lapKeys)
                        .with("nodeCpuUs", (after.nodeMicros() - before.nodeMicros()) / lapKeys));
            }
            deleteWhatExpiresSoon(node);
            report.add(memory("3 h later", LAPS * lapKeys, node));
        }
        report.print();
    }

    private static Row memory(String when, int keys, RedisNode node) {
        double bytes = Long.parseLong(node.info("used_memory"));
        return new Row()
                .with("when", when)
                .with("keys", keys)
                .with("redisKeys", (long) node.ask(Jedis::dbSize))
                .with("redisMb", bytes / 1e6)
                .with("bytesPerKey", bytes / keys)
                .with("heapKb", ManyKeys.usedBytes() / 1024);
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
