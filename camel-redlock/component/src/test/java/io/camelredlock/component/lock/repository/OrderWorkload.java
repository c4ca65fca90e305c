// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.repository;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static java.util.stream.Collectors.groupingBy;
import static org.awaitility.Awaitility.await;

import io.camelredlock.testkit.JvmProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Three {@link OrderConsumerJvm}s consume orders, of which a fifth is sent twice. The orders come in batches, and one
 * order of each batch makes its member hang, in turn before and after the effect. That member is killed and replaced.
 * Its other consumers are wherever the kill finds them.
 */
final class OrderWorkload {

    private static final int MEMBERS = 3;

    /** One line of a member's output. */
    record Event(Member member, String kind, String id, long token, long nanos) {}

    private final Queue<Event> events = new ConcurrentLinkedQueue<>();
    private final Queue<Member> hanging = new ConcurrentLinkedQueue<>();
    private final List<Member> members = new ArrayList<>();
    private final List<String> sent = new ArrayList<>();
    private final OrderQueue queue;
    private final String[] arguments;

    OrderWorkload(OrderQueue queue, String nodes, Class<?> repository, Path folder) {
        this.queue = queue;
        this.arguments = new String[] {nodes, queue.url(), folder.toString(), repository.getSimpleName()};
    }

    /** Returns when the members have acknowledged every message. */
    void run(int orders, int kills) {
        try {
            IntStream.range(0, MEMBERS).forEach(number -> members.add(new Member()));
            await("the members consume")
                    .atMost(PATIENCE.multipliedBy(3))
                    .until(queue::consumers, all -> all == MEMBERS * OrderConsumerJvm.CONSUMERS);
            for (int batch = 0; batch < kills; batch++) {
                send(batch, orders / kills);
                await("a member hangs")
                        .atMost(PATIENCE.multipliedBy(3))
                        .pollInterval(Duration.ofMillis(10))
                        .until(hanging::poll, Objects::nonNull)
                        .kill();
                members.add(new Member());
            }
            await("the queue is empty")
                    .atMost(PATIENCE.multipliedBy(3))
                    .until(queue::acknowledged, all -> all == sent.size());
        } finally {
            members.forEach(member -> member.process.close());
        }
    }

    /**
     * Half of the duplicates follow their originals at once, so that they race. The others end the batch, after the
     * kill.
     */
    private void send(int batch, int size) {
        String hangs = batch % 2 == 0 ? OrderConsumerJvm.HANGS_BEFORE_EFFECT : OrderConsumerJvm.HANGS_AFTER_EFFECT;
        List<String> ids = new ArrayList<>();
        List<String> late = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            String id = (i == size / 2 + 1 ? hangs : "order-") + (batch * size + i);
            ids.add(id);
            if (i % 5 == 0) {
                (i % 10 == 0 ? ids : late).add(id);
            }
        }
        ids.addAll(late);
        queue.send(ids);
        sent.addAll(ids);
    }

    int messages() {
        return sent.size();
    }

    /** Returns the orders that were sent and acknowledged, but never had their effect. */
    List<String> lost() {
        Set<String> ended = events("ends").map(Event::id).collect(Collectors.toSet());
        return sent.stream().distinct().filter(id -> !ended.contains(id)).toList();
    }

    /** For each order that printed this event more than once, returns these events in their order. */
    List<List<Event>> repeated(String kind) {
        Map<String, List<Event>> byOrder =
                events(kind).sorted(Comparator.comparingLong(Event::nanos)).collect(groupingBy(Event::id));
        return byOrder.values().stream().filter(same -> same.size() > 1).toList();
    }

    private Stream<Event> events(String kind) {
        return events.stream().filter(event -> event.kind().equals(kind));
    }

    /** One JVM. */
    final class Member {

        private final JvmProcess process = JvmProcess.of(OrderConsumerJvm.class)
                .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx128m")
                .jvmOptions("-Dorg.slf4j.simpleLogger.defaultLogLevel=warn")
                .arguments(arguments)
                .onLine(this::printed)
                .start();
        private long killedAt = Long.MAX_VALUE;

        /** The time of the kill, or the end of time for a member that survived. */
        long killedAt() {
            return killedAt;
        }

        private void kill() {
            killedAt = System.nanoTime();
            process.kill();
        }

        private void printed(String line) {
            String[] words = line.split(" ", -1);
            events.add(new Event(this, words[0], words[1], Long.parseLong(words[2]), Long.parseLong(words[3])));
            if (words[0].equals("hangs")) {
                hanging.add(this);
            }
        }

        @Override
        public String toString() {
            return "process " + process.pid();
        }
    }
}
