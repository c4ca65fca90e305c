// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.clients.Engine;
import io.camelredlock.benchmarks.routes.RouteMember.Service;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Prints the README's chart as SVG. Its argument is a file with the output of {@link HandOver}. Both panels have the
 * same linear scale.
 */
final class HandOverChart {

    private static final String OURS = "#24753a";
    private static final String THEIRS = "#888";
    private static final List<Series> SERIES = List.of(
            new Series(Engine.NAME, "camel-redlock", OURS),
            new Series(Service.REDLOCK_FAILOVER_PRESET.name(), "with preset=failover", OURS),
            new Series(CrashSetup.SENTINEL_3_S_TTL_9_S.name(), "on Sentinel, preset, ttl=9s", OURS),
            new Series(CrashSetup.THREE_MASTERS_TTL_3_S.name(), "three masters, ttl=3s, maxTtl=20s", OURS),
            new Series(Service.ZOOKEEPER_10_S_SESSION.name(), "ZooKeeper, 10 s session", THEIRS),
            new Series(Service.KUBERNETES.name(), "Kubernetes", THEIRS),
            new Series(Service.KUBERNETES_LEASE_3_S.name(), "Kubernetes, 3 s lease", THEIRS),
            new Series(Service.FILE_LOCK.name(), "file lock", THEIRS),
            new Series(Service.FILE_LOCK_EVERY_SECOND.name(), "file lock, 1 s interval", THEIRS));

    private static final int STOP_X = 260;
    private static final int CRASH_X = 470;
    private static final int LONGEST_BAR = 200;
    private static final int ROW_HEIGHT = 23;
    private static final int FIRST_BASELINE = 48;

    private final String output;

    private record Series(String service, String label, String colour) {}

    private HandOverChart(String output) {
        this.output = output;
    }

    public static void main(String[] arguments) throws IOException {
        System.out.print(new HandOverChart(Files.readString(Path.of(arguments[0]))).svg());
    }

    private String svg() {
        double longest = SERIES.stream()
                .mapToDouble(series -> seconds("crash", series))
                .max()
                .orElseThrow();
        StringBuilder rows = new StringBuilder();
        int y = FIRST_BASELINE;
        for (Series series : SERIES) {
            rows.append("  <text x=\"" + (STOP_X - 10) + "\" y=\"" + y + "\" text-anchor=\"end\">" + series.label()
                    + "</text>\n");
            rows.append(bar(STOP_X, y, seconds("stop", series), longest, series.colour()));
            rows.append(bar(CRASH_X, y, seconds("crash", series), longest, series.colour()));
            y += ROW_HEIGHT;
        }
        return String.format(Locale.ROOT, """
                <svg xmlns="http://www.w3.org/2000/svg" width="720" height="%1$d" viewBox="0 0 720 %1$d" font-family="sans-serif" font-size="14">
                  <title>The median time for which a master: route stands still when its leader stops or crashes, for each cluster service.</title>
                  <rect width="720" height="%1$d" fill="#fff"/>
                  <text x="%2$d" y="22" font-weight="bold">Stands still after a stop</text>
                  <text x="%3$d" y="22" font-weight="bold">Stands still after a crash</text>
                %4$s  <text x="%2$d" y="%5$d" font-size="12">Each figure for a crash follows from a chosen time-out.</text>
                </svg>
                """, y + ROW_HEIGHT / 2, STOP_X, CRASH_X, rows, y);
    }

    private static String bar(int x, int y, double seconds, double longest, String colour) {
        long width = Math.max(1, Math.round(LONGEST_BAR * seconds / longest));
        String figure = BigDecimal.valueOf(seconds).round(new MathContext(2)).toPlainString();
        return String.format(Locale.ROOT, """
                  <rect x="%d" y="%d" width="%d" height="16" fill="%s"/><text x="%d" y="%d">%s s</text>
                """, x, y - 13, width, colour, x + width + 6, y, figure);
    }

    private double seconds(String event, Series series) {
        String row = "\"event\":\"" + event + "\",\"service\":\"" + series.service() + "\"";
        Matcher median =
                Pattern.compile(Pattern.quote(row) + ".*\"medianMs\":([\\d.]+)").matcher(output);
        if (!median.find()) {
            throw new IllegalArgumentException(
                    "The output has no result with " + row + ". Take that of '.ci/run soak kubernetes'.");
        }
        return Double.parseDouble(median.group(1)) / 1e3;
    }
}
