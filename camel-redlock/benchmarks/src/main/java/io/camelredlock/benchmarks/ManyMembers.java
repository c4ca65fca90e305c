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
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Measures what 200 idle members cost one Redis, by its own count of CPU time. Then Redis restarts empty, and the
 * program measures how long it takes until each member has held a free lock. {@code members=NUMBER} and {@code
 * restarts=NUMBER} set how many.
 */
final class ManyMembers {

    private static final int STARTS_AT_ONCE = 10;

    private final RedisNodes redis;
    private final List<Redlock> members;
    private final Takeover mode;

    private ManyMembers(RedisNodes redis, List<Redlock> members, Takeover mode) {
        this.redis = redis;
        this.members = members;
        this.mode = mode;
    }

    public static void main(String[] arguments) throws InterruptedException, ExecutionException {
        Scale scale = Scale.of(arguments);
        Report report = new Report("many-members");
        for (Takeover mode : List.of(Takeover.ROLL_CALL, Takeover.GUARDED)) {
            List<Redlock> members = new ArrayList<>();
            try (RedisNodes redis = RedisNodes.start(1)) {
                Stream.generate(() -> new Member(redis.addresses(), mode))
                        .limit(Integer.getInteger("members", scale.pick(20, 200)))
                        .gather(Gatherers.mapConcurrent(STARTS_AT_ONCE, Member::connect))
                        .forEach(members::add);
                new ManyMembers(redis, members, mode).measure(scale, report);
            } finally {
                members.forEach(Redlock::close);
            }
        }
        report.print();
    }

    private void measure(Scale scale, Report report) throws InterruptedException, ExecutionException {
        Duration settling = Duration.ofSeconds(scale.pick(2, 10));
        serveAll();
        Thread.sleep(settling);
        Usage idle = Usage.now(redis);
        Thread.sleep(Duration.ofSeconds(scale.pick(5, 30)));
        report.add(rowSince(idle, "idle"));
        for (int restart = 0; mode.hasRollCall() && restart < Integer.getInteger("restarts", 3); restart++) {
            redis.get(0).kill();
            redis.get(0).restartEmpty();
            Usage restarted = Usage.now(redis);
            serveAll();
            report.add(rowSince(restarted, "roll call"));
            Thread.sleep(settling);
        }
    }

    private Row rowSince(Usage before, String phase) {
        Usage after = Usage.now(redis);
        double seconds = (after.nanos() - before.nanos()) / 1e9;
        return new Row()
                .with("takeover", EventCosts.words(mode))
                .with("members", members.size())
                .with("phase", phase)
                .with("seconds", seconds)
                .with("redisPercentOfCore", (after.nodeMicros() - before.nodeMicros()) / 1e4 / seconds)
                .with("scriptsPerSecond", (after.commands() - before.commands()) / seconds);
    }

    private void serveAll() throws InterruptedException, ExecutionException {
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
    }
}
