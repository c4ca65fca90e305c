// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import io.camelredlock.testkit.LeaderChangeDrill.Event;
import io.camelredlock.testkit.LeaderChangeDrill.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A row of the manual's table of sources, with the section that it links to. The drills have no options and no
 * tolerances of their own, so they cannot differ from the page. In a cell, only a bold "loses" or "repeats" counts, and
 * "up to N" behind it limits the items of each event.
 *
 * @param section has the URI in a code block, a sentence that begins with "Tested with", and perhaps a line that
 *     begins with "Add"
 */
record Row(String source, String orderly, String lostLease, String crash, String restart, String section) {

    private static final Path PAGE = Path.of("../..", "src-docs/reference/sources.md");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| \\[(.+?)]\\(#.+?\\) \\|(.+)\\|(.+)\\|(.+)\\|(.+)\\|$");

    static List<Row> all() throws IOException {
        String page = Files.readString(PAGE);
        return ROW.matcher(page)
                .results()
                .map(row -> new Row(
                        row.group(1),
                        row.group(2),
                        row.group(3),
                        row.group(4),
                        row.group(5),
                        section(page, row.group(1))))
                .toList();
    }

    static Row of(String source) throws IOException {
        return all().stream().filter(row -> row.source.equals(source)).findAny().orElseThrow();
    }

    private static String section(String page, String heading) {
        return find("(?s)\n## " + heading + "\n(.*?)(?:\n## |$)", page);
    }

    private static String find(String pattern, String text) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        if (!found.find()) {
            throw new IllegalStateException(PAGE + " lacks " + pattern + " in: " + text);
        }
        return found.group(1);
    }

    /** Returns the rows whose first cell matches {@code -Dsources.only}, or without that property the usual ones. */
    static List<Row> chosen(Predicate<Row> usual) throws IOException {
        String only = System.getProperty("sources.only");
        return all().stream()
                .filter(only == null ? usual : row -> row.source.matches(only))
                .toList();
    }

    /** Returns this row for a user who leaves out what the pattern matches. */
    Row without(String pattern) {
        return new Row(source, orderly, lostLease, crash, restart, section.replaceAll(pattern, ""));
    }

    /** Returns the URI behind {@code master:orders:}. */
    String uri() {
        return find("```text\nmaster:orders:(.+)\n```", section);
    }

    String scheme() {
        return uri().substring(0, uri().indexOf(':'));
    }

    /** Returns the release of the Camel component, and then the server. */
    String tested() {
        return find("Tested with (.+?)\\.\\s", section);
    }

    boolean isTestedOnSpringBoot() {
        return !tested().contains("without Spring Boot");
    }

    boolean isTestedWithRestart() {
        return !restart.contains("not tested");
    }

    /** Returns the properties that the section asks of an application on Spring Boot. */
    Map<String, String> springProperties() {
        return Pattern.compile("On Spring Boot, set `(.+?)=(.+?)`")
                .matcher(section)
                .results()
                .collect(Collectors.toMap(setting -> setting.group(1), setting -> setting.group(2)));
    }

    boolean hasGuidesComponent() {
        return adds("[the guide's component]");
    }

    boolean clearsRepository() {
        return adds("this route, which clears `inProgress`");
    }

    boolean hasOneStep() {
        return adds("only the step below");
    }

    boolean callsWork() {
        return adds("only the step `to(\"direct:work\")`");
    }

    private boolean adds(String words) {
        return section.contains("\nAdd " + words);
    }

    /** Returns the ids of the findings that remain. */
    List<String> acknowledged() {
        return Pattern.compile("Acknowledge the finding \\[`([\\w-]+)`")
                .matcher(section)
                .results()
                .map(named -> named.group(1))
                .toList();
    }

    /** Returns how many items the page admits. It admits no standstill, and no fault while the leader stays. */
    int admitted(Fault fault, Event event) {
        if (fault == Fault.STANDSTILL) {
            return 0;
        }
        return admitted(fault == Fault.MISSING ? "loses" : "repeats", cellOf(event));
    }

    int admittedRepeatsAtRestart() {
        return admitted("repeats", restart);
    }

    private static int admitted(String verb, String cell) {
        Matcher admitted =
                Pattern.compile("\\*\\*" + verb + "\\*\\*(?: up to (\\d+))?").matcher(cell);
        if (!admitted.find()) {
            return 0;
        }
        return admitted.group(1) == null ? Integer.MAX_VALUE : Integer.parseInt(admitted.group(1));
    }

    /** Returns for how long the server keeps the items from the successor of a crashed leader. */
    Duration admittedWait() {
        Matcher wait = Pattern.compile("\\*\\*waits\\*\\* (\\d+) s").matcher(crash);
        return Duration.ofSeconds(wait.find() ? Integer.parseInt(wait.group(1)) : 0);
    }

    private String cellOf(Event event) {
        return switch (event) {
            case NO_CHANGE -> "";
            case NEW_LEADER, SECOND_TERM, NO_LEADER, DEPLOYMENT -> orderly;
            case CUT_OFF, COMEBACK, REDIS_AWAY, REDIS_EMPTY -> lostLease;
            case CRASH -> crash;
        };
    }

    @Override
    public String toString() {
        return source;
    }
}
