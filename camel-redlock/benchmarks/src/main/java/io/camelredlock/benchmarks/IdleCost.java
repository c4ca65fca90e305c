// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.clients.Engine;
import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.recipes.Schedule;
import io.camelredlock.core.recipes.ScheduledJob;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.apache.camel.impl.DefaultCamelContext;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisMonitor;

/**
 * Counts the commands of one member that has no work, for services that charge by the command. Each row has its own
 * server.
 */
final class IdleCost {

    private enum Duty {
        NONE,
        NIGHTLY_JOB,
        LEADERSHIP
    }

    private IdleCost() {}

    public static void main(String[] arguments) throws Exception {
        int seconds = Scale.of(arguments).pick(10, 120);
        List<Callable<Row>> cases = new ArrayList<>();
        for (Takeover mode : List.of(Takeover.GUARDED, Takeover.MARKER, Takeover.ROLL_CALL)) {
            for (Duty duty : Duty.values()) {
                cases.add(() -> measure(mode, duty, seconds));
            }
        }
        Report report = new Report("idle-cost");
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Future<Row>> rows = threads.invokeAll(cases);
        threads.shutdown();
        for (Future<Row> row : rows) {
            report.add(row.get());
        }
        report.print();
    }

    private static Row measure(Takeover mode, Duty duty, int seconds) throws Exception {
        try (RedisNodes redis = RedisNodes.start(1);
                DefaultCamelContext context = new DefaultCamelContext()) {
            RedlockClusterService service = service(redis, mode);
            context.addService(service);
            context.start();
            Engine.awaitAllNodes(service.redlock());
            ScheduledJob job = new ScheduledJob(service.redlock(), "report", Schedule.every(Duration.ofDays(1)));
            if (duty == Duty.NIGHTLY_JOB) {
                job.start(Runnable::run, run -> {});
            } else if (duty == Duty.LEADERSHIP) {
                service.getView("inbox");
            }
            TimeUnit.SECONDS.sleep(seconds * 2L / 3); // until the first takeover wait is over
            Row row = new Row()
                    .with("takeover", mode.name())
                    .with("duty", duty.name())
                    .with("leads", Boolean.toString(service.isLeader("inbox")));
            count(redis.get(0), seconds, row);
            job.close();
            return row;
        }
    }

    private static RedlockClusterService service(RedisNodes redis, Takeover mode) {
        RedlockClusterService service = new RedlockClusterService();
        service.setNodes(redis.addresses());
        service.setKeyPrefix("redlock:");
        service.setTakeover(mode);
        return service;
    }

    private static void count(RedisNode node, int seconds, Row row) {
        Commands commands = commands(node, seconds);
        double scale = Duration.ofDays(30).toSeconds() / 1e6 / seconds;
        row.with("millionsSentPerMonth", commands.sent() * scale).with("withThoseInScripts", commands.all() * scale);
    }

    record Commands(double sent, double all) {}

    /** Only MONITOR tells a command that the member has sent from one that a script runs. */
    static Commands commands(RedisNode node, int seconds) {
        LongAdder sent = new LongAdder();
        LongAdder all = new LongAdder();
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        // Only a command ends the monitor, and a client may send none.
        Future<?> last = CompletableFuture.runAsync(
                () -> node.command("PING"), CompletableFuture.delayedExecutor(seconds + 1L, TimeUnit.SECONDS));
        try (Jedis connection = node.jedis()) {
            connection.monitor(new JedisMonitor() {
                @Override
                public void onCommand(String line) {
                    if (System.nanoTime() - end > 0) {
                        client.disconnect();
                    } else {
                        all.increment();
                        sent.add(line.contains(" lua] ") ? 0 : 1);
                    }
                }
            });
        }
        last.cancel(false);
        return new Commands(sent.doubleValue(), all.doubleValue());
    }
}
