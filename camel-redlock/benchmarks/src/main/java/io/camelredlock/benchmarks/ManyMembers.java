// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.MemberEvents.Member;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.Takeover;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * Measures what 200 idle members cost one Redis, by its own count of CPU time. Then Redis restarts empty, and the
 * program measures how long it takes until each member has held a free lock. {@code members=NUMBER} sets their number.
 */
final class ManyMembers {

    private static final int RESTARTS = 3;

    private ManyMembers() {}

    public static void main(String[] arguments) throws InterruptedException, ExecutionException {
        Scale scale = Scale.of(arguments);
        Report report = new Report("many-members");
        for (Takeover mode : List.of(Takeover.ROLL_CALL, Takeover.GUARDED)) {
            List<Redlock> members = new ArrayList<>();
            try (RedisNodes redis = RedisNodes.start(1)) {
                Stream.generate(new Member(redis.addresses(), mode)::connect)
                        .limit(Integer.getInteger("members", scale.pick(20, 200)))
                        .forEach(members::add);
                report.add(measure(redis, members, mode, scale));
            } finally {
                members.forEach(Redlock::close);
            }
        }
        report.print();
    }

    private static Row measure(RedisNodes redis, List<Redlock> members, Takeover mode, Scale scale)
            throws InterruptedException, ExecutionException {
        Duration settling = Duration.ofSeconds(scale.pick(2, 10));
        secondsUntilAllAreServed(members);
        Thread.sleep(settling);
        Usage before = Usage.now(redis);
        Thread.sleep(Duration.ofSeconds(scale.pick(5, 30)));
        Usage after = Usage.now(redis);
        double seconds = (after.nanos() - before.nanos()) / 1e9;
        Row row = new Row()
                .with("takeover", EventCosts.words(mode))
                .with("members", members.size())
                .with("redisPercentOfCore", (after.nodeMicros() - before.nodeMicros()) / 1e4 / seconds)
                .with("scriptsPerSecond", (after.commands() - before.commands()) / seconds);
        for (int restart = 1; mode.hasRollCall() && restart <= RESTARTS; restart++) {
            redis.get(0).kill();
            redis.get(0).restartEmpty();
            row.with("rollCallSeconds" + restart, secondsUntilAllAreServed(members));
            Thread.sleep(settling);
        }
        return row;
    }

    private static double secondsUntilAllAreServed(List<Redlock> members)
            throws InterruptedException, ExecutionException {
        long startNanos = System.nanoTime();
        List<Callable<Redlock>> calls = members.stream()
                .<Callable<Redlock>>map(member -> () -> {
                    Member.takeFreeLock(member);
                    return member;
                })
                .toList();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Redlock> call : threads.invokeAll(calls)) {
                call.get();
            }
        }
        return (System.nanoTime() - startNanos) / 1e9;
    }
}
