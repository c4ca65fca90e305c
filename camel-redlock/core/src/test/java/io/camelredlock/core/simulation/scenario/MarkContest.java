// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation.scenario;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.internal.concurrent.FailureGuard;
import io.camelredlock.core.model.ClientClock;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.model.VirtualTime;
import io.camelredlock.core.services.Marks;
import io.camelredlock.core.spi.Environment;
import io.camelredlock.core.spi.Metrics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/**
 * One random schedule of marks. Three processes work on the same keys and ticks, in the order that {@link Marks}
 * prescribes. They crash and pause, their connections fail, and the nodes lose data. A {@link MarkReferee} watches.
 */
final class MarkContest {

    private static final Duration TTL = Duration.ofSeconds(1);
    private static final int PROCESSES = 3;
    private static final long MILLI = 1_000_000;
    private static final String TICKS = "ticks";

    private record Worker(ClientClock clock, List<ModelNode> links, Redlock redlock, Marks marks) {}

    /** A key is done when its mark has reached the number. */
    private record Task(String key, long number) {}

    private final VirtualTime time = new VirtualTime();
    private final SplittableRandom random;
    private final List<ModelServer> servers;
    private final List<Worker> processes = new ArrayList<>();
    private final MarkReferee referee;
    private boolean isCalm;

    MarkContest(long seed) {
        random = new SplittableRandom(seed);
        servers = IntStream.rangeClosed(1, 1 + random.nextInt(5))
                .mapToObj(number -> new ModelServer(time, "node-" + number))
                .toList();
        servers.forEach(server -> server.longest(TTL));
        referee = new MarkReferee(servers);
    }

    MarkReferee run() {
        IntStream.range(0, PROCESSES).forEach(number -> processes.add(start()));
        for (int faults = 0; faults < 20; faults++) {
            time.pass(Duration.ofMillis(random.nextInt(1_000)));
            fault();
        }
        isCalm = true;
        time.pass(TTL.multipliedBy(5));
        for (String key : referee.keys()) {
            long highest = referee.highestOnAnyNode(key);
            processes.get(0).marks().readAsync(key);
            time.pass(TTL.dividedBy(10));
            referee.repaired(key, highest);
        }
        return referee;
    }

    private Worker start() {
        ClientClock clock = new ClientClock(time, 1);
        List<ModelNode> links = servers.stream()
                .map(server -> new ModelNode(time, clock, server))
                .toList();
        links.forEach(link -> link.delay(() -> random.nextLong(5 * MILLI)));
        links.forEach(link -> link.checkEvery(TTL.dividedBy(4)));
        Redlock redlock = new Redlock(
                links,
                RedlockOptions.builder()
                        .ttl(TTL)
                        .memberId("m" + time.nanos() + "-" + processes.size())
                        .build(),
                new Environment(clock, clock, Runnable::run, random, () -> {}, Metrics.NONE));
        Marks marks = redlock.marks(MarkReferee.NAME, Duration.ofHours(1)).timeout(TTL);
        Worker process = new Worker(clock, links, redlock, marks);
        next(process);
        return process;
    }

    private void next(Worker process) {
        if (!isCalm) {
            process.clock().schedule(() -> acquire(process, task()), random.nextLong(100 * MILLI));
        }
    }

    /** Mostly a recent key, so that processes meet; sometimes an old one, whose mark has been through faults. */
    private Task task() {
        long latest = time.nanos() / (500 * MILLI);
        long number = random.nextInt(3) == 0 ? random.nextLong(latest + 1) : latest;
        return random.nextInt(3) == 0 ? new Task(TICKS, number) : new Task("key-" + number, 0);
    }

    private void acquire(Worker process, Task task) {
        FailureGuard.whenDone(
                process.redlock()
                        .acquireAsync(
                                process.marks().request(task.key()).timeout(TTL).autoExtend(true)),
                (lease, failure) -> {
                    if (failure == null && lease.isPresent()) {
                        read(process, task, lease.get());
                    } else {
                        next(process);
                    }
                });
    }

    private void read(Worker process, Task task, Lease lease) {
        MarkReferee.Reading reading = referee.reading(task.key());
        if (!task.key().equals(TICKS) && process.marks().isMarked(lease)) {
            referee.dropped(task.key());
            release(process, lease);
            return;
        }
        CompletionStage<OptionalLong> mark;
        if (process.marks().isNew(lease) && lease.isValid()) {
            referee.skipped();
            mark = CompletableFuture.completedFuture(OptionalLong.empty());
        } else {
            mark = process.marks().readAsync(task.key());
        }
        FailureGuard.whenDone(mark, (found, failure) -> {
            if (failure == null) {
                referee.read(reading, found);
            }
            if (failure == null && found.orElse(-1) < task.number() && lease.isValid()) {
                referee.begun(reading, task.number());
                process.clock().schedule(() -> write(process, task, lease), random.nextLong(50 * MILLI));
            } else {
                release(process, lease);
            }
        });
    }

    private void write(Worker process, Task task, Lease lease) {
        referee.worked(task.key());
        FailureGuard.whenDone(process.marks().writeAsync(task.key(), task.number()), (written, failure) -> {
            if (failure == null) {
                referee.finished(task.key(), task.number());
            }
            release(process, lease);
        });
    }

    private void release(Worker process, Lease lease) {
        lease.releaseAsync();
        next(process);
    }

    private void fault() {
        int victim = random.nextInt(PROCESSES);
        Worker process = processes.get(victim);
        int node = random.nextInt(servers.size());
        ModelServer server = servers.get(node);
        ModelNode link = process.links().get(node);
        switch (random.nextInt(9)) {
            case 0 -> referee.losing(server, server::forget);
            case 1 -> referee.losing(server, server::rewind);
            case 2 -> servers.forEach(ModelServer::save);
            case 3 -> server.links().forEach(each -> briefly(() -> each.down(true), () -> each.down(false)));
            case 4 -> briefly(() -> link.down(true), () -> link.down(false));
            case 5 -> briefly(link::freeze, link::thaw);
            case 6 -> briefly(() -> link.loseReplies(true), () -> link.loseReplies(false));
            case 7 -> process.clock().pause(Duration.ofMillis(random.nextInt(2_000)));
            default -> {
                process.clock().kill();
                process.links().forEach(ModelNode::leave);
                processes.set(victim, start());
            }
        }
    }

    private void briefly(Runnable begin, Runnable end) {
        begin.run();
        time.schedule(end, random.nextLong(1_500 * MILLI));
    }
}
