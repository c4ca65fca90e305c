// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.failover;

import io.camelredlock.examples.failover.Ledger.Tick;
import io.camelredlock.examples.failover.Recording.Event;
import io.camelredlock.examples.failover.Recording.Gap;
import io.camelredlock.examples.failover.Recording.Kind;
import io.camelredlock.examples.failover.Recording.Mark;
import io.camelredlock.examples.failover.Recording.Term;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;

/** Draws a recording as SVG, one lane per process, and fills in the page {@code failover.html}. */
final class Picture {

    private static final long SECOND = 1_000_000_000;
    private static final int LEFT = 36;
    private static final int TOP = 58;
    private static final int MEMBER_HEIGHT = 60;
    private static final int NODE_HEIGHT = 24;
    private static final List<String> MEMBERS = MemberProcesses.NAMES;

    private final StringBuilder svg = new StringBuilder();
    private final Recording recording;
    private final long from;
    private final long to;
    private final int width;

    private Picture(Recording recording, long from, long to, int width) {
        this.recording = recording;
        this.from = from;
        this.to = to;
        this.width = width;
    }

    static String page(String title, Recording recording, int overlaps) throws IOException {
        long end = System.nanoTime();
        List<String> nodes = recording
                .events(Kind.MASTER, Kind.REPLICA)
                .map(Event::process)
                .distinct()
                .toList();
        String closeups = recording.gaps.stream()
                .map(gap -> "<div class='card'><h3>" + gap + "</h3>"
                        + new Picture(
                                        recording,
                                        gap.from() - SECOND,
                                        Math.min(end, gap.next().from() + 3 * SECOND),
                                        460)
                                .draw(List.of())
                        + "</div>")
                .collect(Collectors.joining());
        String problems = recording.problems.stream()
                .map(problem -> "<li>" + problem.replace("&", "&amp;").replace("<", "&lt;") + "</li>")
                .collect(Collectors.joining());
        try (InputStream template = Objects.requireNonNull(Picture.class.getResourceAsStream("failover.html"))) {
            return new String(template.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("$title", title)
                    .replace("$ttl", "" + ShortLeases.TTL.toSeconds())
                    .replace("$verdict", problems.isEmpty() ? "passed" : "failed")
                    .replace("$overlaps", "" + overlaps)
                    .replace("$faults", "" + recording.faults)
                    .replace("$terms", "" + recording.terms().size())
                    .replace("$accepted", "" + recording.countTicks(true))
                    .replace("$refused", "" + recording.countTicks(false))
                    .replace("$timeline", new Picture(recording, recording.start, end, 1440).draw(nodes))
                    .replace("$closeups", closeups)
                    .replace("$problems", problems);
        }
    }

    private String draw(List<String> nodes) {
        int nodesTop = TOP + MEMBERS.size() * MEMBER_HEIGHT;
        int bottom = nodesTop + nodes.size() * NODE_HEIGHT;
        for (long time = recording.start; time < to; time += nodes.isEmpty() ? SECOND : 5 * SECOND) {
            line("grid", time, TOP - 4, bottom);
            text("axis", time, bottom + 16, (time - recording.start) / SECOND + " s");
        }
        for (Gap gap : recording.gaps) {
            bar("gap", gap.from(), gap.next().from(), TOP - 4, nodesTop - TOP);
            text("gaplabel", gap.from(), TOP - 9, gap.millis() + " ms");
        }
        MEMBERS.forEach(member -> member(member, TOP + MEMBERS.indexOf(member) * MEMBER_HEIGHT));
        nodes.forEach(node -> states(node, nodesTop + nodes.indexOf(node) * NODE_HEIGHT, NODE_HEIGHT - 8));
        for (Mark mark : recording.marks) {
            int y = mark.style().equals("promotion") ? 30 : 13;
            line("marker " + mark.style(), mark.nanos(), y - 11, bottom);
            text("what " + mark.style(), mark.nanos(), y, mark.label());
        }
        return "<svg role='img' aria-label='Processes over time' viewBox='0 0 %s %s'>%s</svg>"
                .formatted(width, bottom + 24, svg);
    }

    private void member(String name, int y) {
        String hue = " hue" + MEMBERS.indexOf(name);
        states(name, y, 34);
        List<Term> terms = recording.terms();
        terms.stream().filter(term -> term.member().equals(name)).forEach(term -> {
            long activeUntil = recording
                    .events(Kind.DOWN, Kind.FROZEN, Kind.LOST)
                    .filter(event -> event.process().equals(name) && event.nanos() > term.from())
                    .mapToLong(Event::nanos)
                    .reduce(term.to(), Math::min);
            bar("owned faint" + hue, term.from(), term.to(), y + 5, 24);
            bar("owned" + hue, term.from(), activeUntil, y + 5, 24);
            text("term", term.from(), y + 21, "term " + (terms.indexOf(term) + 1));
        });
        List<Tick> ticks = recording.ticks();
        List<Tick> stale = Overlaps.stale(ticks);
        ticks.stream().filter(tick -> tick.member().equals(name)).forEach(tick -> {
            if (tick.accepted()) {
                line(stale.contains(tick) ? "stale" : "ticks" + hue, tick.nanos(), y + 39, y + 50);
            } else {
                text("refused", tick.nanos(), y + 53, "×");
            }
        });
    }

    private void states(String process, int y, int height) {
        add("<text class='name' x='%d' y='%d'>%s</text>", LEFT - 12, y + height / 2 + 5, process);
        List<Event> states = recording.events.stream()
                .filter(event -> event.process().equals(process) && event.kind().isState())
                .toList();
        for (int i = 0; i < states.size(); i++) {
            long end = i + 1 < states.size() ? states.get(i + 1).nanos() : to;
            bar(
                    states.get(i).kind().name().toLowerCase(Locale.ROOT),
                    states.get(i).nanos(),
                    end,
                    y,
                    height);
        }
    }

    private void bar(String style, long start, long end, int y, int height) {
        double left = x(Math.max(start, from));
        double right = x(Math.min(end, to));
        if (left < right) {
            add(
                    "<rect class='%s' x='%.1f' y='%d' width='%.1f' height='%d' rx='3'/>",
                    style, left, y, right - left, height);
        }
    }

    private void line(String style, long time, int top, int bottom) {
        if (time >= from && time <= to) {
            add("<path class='%s' d='M%.2f %dV%d'/>", style, x(time), top, bottom);
        }
    }

    private void text(String style, long time, int y, String text) {
        if (time >= from && time <= to) {
            add("<text class='%s' x='%.1f' y='%d'>%s</text>", style, x(time), y, text);
        }
    }

    @SuppressWarnings("AnnotateFormatMethod") // The example does not depend on the annotations of Error Prone.
    private void add(String element, Object... values) {
        svg.append(String.format(Locale.ROOT, element, values)).append('\n');
    }

    /** Leaves room on the right for the last label. */
    private double x(long time) {
        return LEFT + (width * 0.97 - LEFT) * (time - from) / (to - from);
    }
}
