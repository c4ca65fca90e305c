// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.failover;

import io.camelredlock.examples.failover.Ledger.Tick;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Everything that happened in a run, on the clock of {@link System#nanoTime()}. Thread-safe. */
final class Recording {

    /** A new state of a process (up to ISOLATED), or a member's report. */
    enum Kind {
        STARTING,
        RUNNING,
        FROZEN,
        DOWN,
        EMPTY,
        MASTER,
        REPLICA,
        FAILING,
        ISOLATED,
        GAINED,
        EXTENDED,
        LOST,
        STOPPING,
        STALLED,
        PAUSED,
        LEADS,
        FOLLOWS;

        boolean isState() {
            return compareTo(ISOLATED) <= 0;
        }
    }

    /** Why the leadership moved. */
    enum Trigger {
        KILL,
        FREEZE,
        STOP,
        FAILURE,
        RESUME,
        PROMOTION
    }

    record Event(String process, Kind kind, long nanos, long token, long validUntil) {}

    /** One leadership, from its gain to the end of its lease. */
    record Term(String member, long token, long from, long to) {}

    /** A step of the story. The style is fault, order or promotion. */
    record Mark(long nanos, String style, String label) {}

    /**
     * The time from a trigger to the next leader. A busy machine can exceed the expected time, so that is no failure.
     */
    record Gap(Trigger trigger, long from, Term next, Duration expected) {

        long millis() {
            return (next.from() - from) / 1_000_000;
        }

        @Override
        public String toString() {
            return next.member() + " led " + millis() + " ms after the "
                    + trigger.name().toLowerCase(Locale.ROOT)
                    + (millis() > expected.toMillis() ? " (later than the expected " : " (expected within ")
                    + expected.toMillis() + " ms)";
        }
    }

    final long start = System.nanoTime();
    final List<Event> events = new CopyOnWriteArrayList<>();
    final List<Mark> marks = new CopyOnWriteArrayList<>();
    final List<Gap> gaps = new CopyOnWriteArrayList<>();
    final List<String> problems = new CopyOnWriteArrayList<>();
    final AtomicInteger faults = new AtomicInteger();
    final Path ledger;

    Recording(Path ledger) {
        this.ledger = ledger;
    }

    void add(Event event) {
        check(event.nanos() <= System.nanoTime(), event.process() + " does not share the clock of this process");
        events.add(event);
        if (event.kind() == Kind.GAINED || event.kind() == Kind.LOST) {
            say(event.process() + (event.kind() == Kind.GAINED ? " leads" : " no longer leads"));
        }
    }

    void add(Gap gap) {
        gaps.add(gap);
        say(gap.toString());
    }

    void state(String process, Kind state) {
        events.add(new Event(process, state, System.nanoTime(), 0, 0));
    }

    long mark(String style, String label) {
        long now = System.nanoTime();
        marks.add(new Mark(now, style, label));
        say(label);
        return now;
    }

    void check(boolean expected, String problem) {
        if (!expected) {
            problems.add(problem);
        }
    }

    void say(String text) {
        System.out.printf(Locale.ROOT, "%5.1f s  %s%n", (System.nanoTime() - start) / 1e9, text);
    }

    Stream<Event> events(Kind... kinds) {
        return events.stream().filter(event -> List.of(kinds).contains(event.kind()));
    }

    List<Tick> ticks() {
        try {
            return Ledger.read(ledger);
        } catch (IOException e) {
            throw new UncheckedIOException("could not read " + ledger, e);
        }
    }

    long countTicks(boolean accepted) {
        return ticks().stream().filter(tick -> tick.accepted() == accepted).count();
    }

    long lastTick(long token) {
        return ticks().stream()
                .filter(tick -> tick.token() == token)
                .mapToLong(Tick::nanos)
                .max()
                .orElse(start);
    }

    List<Term> terms() {
        return events(Kind.GAINED)
                .map(gain -> new Term(gain.process(), gain.token(), gain.nanos(), end(gain)))
                .toList();
    }

    /**
     * A member that stops, resigns or is paused releases its lease after its last tick. Any other lease counts until it
     * expires.
     */
    private long end(Event gain) {
        Predicate<Event> ofTerm =
                event -> event.token() == gain.token() && event.process().equals(gain.process());
        long expiry = events.stream()
                .filter(ofTerm)
                .mapToLong(Event::validUntil)
                .max()
                .orElseThrow();
        boolean resigns = events(Kind.FAILING).anyMatch(event -> event.process().equals(gain.process()))
                || events(Kind.PAUSED).anyMatch(event -> event.nanos() > gain.nanos());
        return events(resigns ? Kind.LOST : Kind.STOPPING)
                .filter(ofTerm)
                .map(stop -> Math.max(stop.nanos(), lastTick(gain.token())))
                .findAny()
                .orElse(expiry);
    }
}
