// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.failover;

import io.camelredlock.examples.failover.BalanceStory.Step;
import io.camelredlock.examples.failover.Recording.Term;
import java.util.List;

/** Draws the {@link BalanceStory} as an SVG file: one lane per partition, coloured by the member that worked on it. */
final class BalancePicture {

    private static final long SECOND = 1_000_000_000;
    private static final int WIDTH = 900;
    private static final int LEFT = 76;
    private static final int RIGHT = WIDTH - 50; // leaves room for the last step's label
    private static final int TOP = 64;
    private static final int LANE = 20;
    private static final int BOTTOM = TOP + PartitionLedgers.COUNT * LANE;

    private final StringBuilder svg = new StringBuilder();
    private final long from;
    private final long to;

    private BalancePicture(long from, long to) {
        this.from = from;
        this.to = to;
    }

    static String draw(PartitionLedgers partitions, List<Step> steps, long end) {
        BalancePicture picture = new BalancePicture(steps.get(0).nanos(), end);
        for (int partition = 0; partition < PartitionLedgers.COUNT; partition++) {
            picture.lane(partition, PartitionLedgers.terms(partitions.ledgers().get(partition)));
        }
        steps.forEach(picture::step);
        picture.axis();
        return """
            <svg xmlns="http://www.w3.org/2000/svg" role="img" viewBox="0 0 %s %s">
            <title>Twelve partitions move as members join, die and stop</title>
            <style>
            text { font: 12px system-ui, Arial, sans-serif; fill: #475467 }
            .lane { text-anchor: end } .axis { text-anchor: middle }
            .step { font-weight: 600; fill: #1b2430 } .member { font-weight: 600; fill: #fff }
            .A { fill: #2563eb } .B { fill: #d97706 } .C { fill: #0d9488 } .idle { fill: #e9edf2 }
            path { stroke: #1b2430; stroke-dasharray: 4 3 }
            </style>
            <rect width="100%%" height="100%%" rx="8" fill="#fff"/>
            %s</svg>
            """.formatted(WIDTH, BOTTOM + 48, picture.svg);
    }

    private void lane(int partition, List<Term> terms) {
        int y = TOP + partition * LANE;
        text("lane", LEFT - 8, y + 13, "shard-" + partition);
        bar("idle", from, to, y);
        for (Term term : terms) {
            bar(term.member(), term.from(), term.to(), y);
            text("member", x(term.from()) + 4, y + 13, term.member());
        }
    }

    private void step(Step step) {
        long x = x(step.nanos());
        svg.append("<path d='M%s 10V%s'/>\n".formatted(x, BOTTOM));
        text("step", x + 5, 21, step.label());
        text("shares", x + 5, 37, step.shares());
        text("moves", x + 5, 53, step.moves() == 0 ? "" : step.moves() + " moves");
    }

    private void axis() {
        for (long time = from; time < to; time += 10 * SECOND) {
            text("axis", x(time), BOTTOM + 14, (time - from) / SECOND + " s");
        }
        text(
                "legend",
                LEFT,
                BOTTOM + 36,
                "A bar shows which member runs the partition's route. In the grey gaps, none does.");
    }

    private void bar(String style, long start, long end, int y) {
        svg.append("<rect class='%s' x='%s' y='%s' width='%s' height='%s' rx='3'/>\n"
                .formatted(style, x(start), y, x(end) - x(start), LANE - 3));
    }

    private void text(String style, long x, int y, String text) {
        svg.append("<text class='%s' x='%s' y='%s'>%s</text>\n".formatted(style, x, y, text));
    }

    private long x(long time) {
        return LEFT + (RIGHT - LEFT) * (time - from) / (to - from);
    }
}
