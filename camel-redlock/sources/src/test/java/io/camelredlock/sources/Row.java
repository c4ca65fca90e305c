// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import io.camelredlock.testkit.LeaderChangeDrill;
import io.camelredlock.testkit.LeaderChangeDrill.Event;
import io.camelredlock.testkit.LeaderChangeDrill.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A row of the manual's table of sources. The drills have no options and no tolerances of their own, so they cannot differ from the page.
 *
 * @param copy the URI in backticks, and then what else the route needs, separated by commas
 * @param admits the faults; only a bold "loses" or "repeats" counts, and "up to N" behind it limits the items of each change
 * @param tested the release of the Camel component, and then the server
 */
record Row(String source, String copy, String admits, String tested) {

    private static final Path PAGE = Path.of("../..", "src-docs/reference/sources.md");
    private static final Pattern FAULT = Pattern.compile("\\*\\*(loses|repeats)\\*\\*(?: up to (\\d+))?");

    static List<Row> all() throws IOException {
        return Files.readAllLines(PAGE).stream()
                .filter(line -> line.startsWith("|"))
                .skip(2)
                .map(line -> line.split(" ?\\| ?", -1))
                .map(cells -> new Row(cells[1], cells[2], cells[3], cells[4]))
                .toList();
    }

    String uri() {
        return copy.substring(1, copy.indexOf('`', 1));
    }

    String scheme() {
        return uri().substring(0, uri().indexOf(':'));
    }

    boolean hasPolicy() {
        return copy.contains(", the policy");
    }

    boolean stopsConsumerFirst() {
        return copy.contains(", `stopConsumerFirst`");
    }

    boolean hasGuidesComponent() {
        return copy.contains(", [the guide's component]");
    }

    boolean hasOneStep() {
        return copy.contains(", [one step]");
    }

    boolean callsWork() {
        return copy.contains(", the single step `to(\"direct:work\")`");
    }

    /** Returns the ids of the findings that the text below the table names for this source. */
    List<String> acknowledged() throws IOException {
        return Pattern.compile("`([\\w-]+)` for (?:the )?" + Pattern.quote(source))
                .matcher(Files.readString(PAGE))
                .results()
                .map(named -> named.group(1))
                .toList();
    }

    boolean admitsLoss() {
        return admits.contains("**loses**");
    }

    /** No row admits a standstill, or a fault while the leader stays. */
    LeaderChangeDrill tolerateIn(LeaderChangeDrill drill) {
        for (Matcher admitted = FAULT.matcher(admits); admitted.find(); ) {
            Fault fault = admitted.group(1).equals("loses") ? Fault.MISSING : Fault.REPEATED;
            int most = admitted.group(2) == null ? Integer.MAX_VALUE : Integer.parseInt(admitted.group(2));
            EnumSet.complementOf(EnumSet.of(Event.NO_CHANGE)).forEach(event -> drill.tolerate(fault, event, most));
        }
        return drill;
    }

    @Override
    public String toString() {
        return source;
    }
}
