// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;

/**
 * Rehearses changes of leader on a route behind {@code master:} or under a {@code ClusteredRoutePolicy}.
 *
 * <p>The drill starts Redis and two members in this JVM, and sends items with the numbers 0, 1, 2 and so on while it plays each
 * {@link Event}. It fails if an item is missing or repeated, or if the route stands still, unless you tolerate that {@link Fault}.
 * A sound poller passes in about half a minute. Each event with missing items adds the {@link #patience}.
 *
 * <p>All namespaces move together, and every change is an orderly one: the drill plays no crash and no lost lease. It needs Camel on
 * the class path. Not thread-safe.
 */
public final class LeaderChangeDrill {

    private final Starter starter;
    private final Sender sender;
    private final Callable<? extends Collection<Integer>> reader;
    private final Map<Fault, Integer> toleratedAnywhere = new HashMap<>();
    private final Map<Map.Entry<Fault, Event>, Integer> toleratedAtEvent = new HashMap<>();
    private Duration interval = Duration.ofMillis(50);
    private Duration patience = Duration.ofSeconds(10);

    /**
     * Describes a drill. The sender and the reader must use no member, because the drill stops each.
     *
     * @param starter starts one more member each time
     * @param sender sends one item to the source of the route
     * @param reader returns the numbers of all items that have arrived so far, <b>with repetitions</b>; more arrive while it reads
     */
    public LeaderChangeDrill(Starter starter, Sender sender, Callable<? extends Collection<Integer>> reader) {
        this.starter = requireNonNull(starter, "starter");
        this.sender = requireNonNull(sender, "sender");
        this.reader = requireNonNull(reader, "reader");
    }

    /** Sets the time between two items, 50 ms by default. The route should be busy, but keep up. */
    public LeaderChangeDrill interval(Duration interval) {
        this.interval = positive("interval", interval);
        return this;
    }

    /** Sets how long the drill waits without progress, 10 s by default. It must exceed the delay of a poll, a batch or a login. */
    public LeaderChangeDrill patience(Duration patience) {
        this.patience = positive("patience", patience);
        return this;
    }

    /** Reports this fault without failing. */
    public LeaderChangeDrill tolerate(Fault fault) {
        return tolerate(fault, Integer.MAX_VALUE);
    }

    /** Reports this fault without failing, as long as its {@linkplain Report#count(Fault, Event) count} at each event is at most the maximum. */
    public LeaderChangeDrill tolerate(Fault fault, int maximum) {
        toleratedAnywhere.put(requireNonNull(fault, "fault"), notNegative(maximum));
        return this;
    }

    /** Reports this fault without failing, at this event only. */
    public LeaderChangeDrill tolerate(Fault fault, Event event) {
        return tolerate(fault, event, Integer.MAX_VALUE);
    }

    /** Sets the maximum for this fault at this event. There it replaces a tolerance that names no event. */
    public LeaderChangeDrill tolerate(Fault fault, Event event, int maximum) {
        toleratedAtEvent.put(
                Map.entry(requireNonNull(fault, "fault"), requireNonNull(event, "event")), notNegative(maximum));
        return this;
    }

    /**
     * Plays all events, and logs the result of each. However it ends, it stops Redis and each member that the starter has returned.
     *
     * @return the report, if it has only tolerated faults
     * @throws AssertionError with the report, if it has another fault; or with the cause, if the drill would prove nothing, as when
     *     the members use different Redis servers, the route is not clustered, or no item arrives
     * @throws Exception if the starter or the reader throws it
     */
    public Report run() throws Exception {
        try (RedisNodes redis = RedisNodes.start(1);
                DrillRun run = new DrillRun(redis, starter, sender, reader, patience, this::maximum)) {
            return run.play(interval);
        }
    }

    private int maximum(Fault fault, Event event) {
        return toleratedAtEvent.getOrDefault(Map.entry(fault, event), toleratedAnywhere.getOrDefault(fault, 0));
    }

    private static Duration positive(String name, Duration duration) {
        if (requireNonNull(duration, name).toMillis() < 1) {
            throw new IllegalArgumentException(name + ": " + duration + " is less than 1 ms");
        }
        return duration;
    }

    private static int notNegative(int maximum) {
        if (maximum < 0) {
            throw new IllegalArgumentException("maximum: " + maximum + " is negative");
        }
        return maximum;
    }

    /** Starts members. */
    @FunctionalInterface
    public interface Starter {

        /** Starts a new member with this value for the option {@code nodes}. If it throws, it must itself stop what it has started. */
        Member start(String nodes) throws Exception;
    }

    /** Sends items. */
    @FunctionalInterface
    public interface Sender {

        /** Sends the item with this number. The drill calls it on one thread of its own, and fails if it throws. */
        void send(int item) throws Exception;
    }

    /**
     * A started member.
     *
     * @param camel its Camel context
     * @param application stops the member as a deployment does, such as Spring's application context or {@code main::stop}
     */
    public record Member(CamelContext camel, AutoCloseable application) {

        /** Refuses a missing part. */
        public Member {
            requireNonNull(camel, "camel");
            requireNonNull(application, "application");
        }

        /** Describes a member that is only a Camel context. */
        public Member(CamelContext camel) {
            this(camel, camel);
        }
    }

    /** What the drill plays, in this order. Later releases may add events. */
    public enum Event {
        /** The first member leads, and nothing changes. A fault here has nothing to do with a change of leader. */
        NO_CHANGE,
        /** The second member takes over. */
        NEW_LEADER,
        /** The first member leads again, so its consumer starts a second time. */
        SECOND_TERM,
        /** Nobody leads while 30 items are sent. Then the second member does. */
        NO_LEADER,
        /** Each member in turn stops while it leads, and a new one starts in its place. */
        DEPLOYMENT;

        String inWords() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /** What can go wrong. */
    public enum Fault {
        /** An item has not arrived. It also counts if a later change of leader delivers it. */
        MISSING,
        /** An item has arrived more than once. */
        REPEATED,
        /** No new item has arrived for as long as the patience. The items that were sent meanwhile are missing too. */
        STANDSTILL
    }

    /** What the drill has found. Immutable. */
    public static final class Report {

        private final Map<Map.Entry<Fault, Event>, Integer> counts;
        private final List<String> lines;

        Report(Map<Map.Entry<Fault, Event>, Integer> counts, List<String> lines) {
            this.counts = Map.copyOf(counts);
            this.lines = List.copyOf(lines);
        }

        /** Returns how many items were missing or repeated at this event, or how often the route stood still. */
        public int count(Fault fault, Event event) {
            return counts.getOrDefault(Map.entry(fault, event), 0);
        }

        /** Returns the sum over all events. */
        public int count(Fault fault) {
            return Stream.of(Event.values())
                    .mapToInt(event -> count(fault, event))
                    .sum();
        }

        /** Returns one line for each event, and a summary. The text is for people, and may change. */
        @Override
        public String toString() {
            return String.join("\n", lines);
        }
    }
}
