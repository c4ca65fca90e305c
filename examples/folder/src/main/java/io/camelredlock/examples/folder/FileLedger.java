// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.folder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;

/** A text file to which all members append a line when they start a file and when they finish it. */
record FileLedger(Path path) {

    static final String STARTED = "started";
    static final String FINISHED = "finished";

    /** One line, such as {@code A started invoice-07.txt}. */
    record Entry(String member, String event, String file) {

        @Override
        public String toString() {
            return member + " " + event;
        }
    }

    void append(String member, String event, String file) throws IOException {
        Files.writeString(path, member + " " + event + " " + file + "\n", StandardOpenOption.APPEND);
    }

    List<Entry> entries() throws IOException {
        String text = Files.readString(path);
        return text.substring(0, text.lastIndexOf('\n') + 1) // A member may be writing the last line.
                .lines()
                .map(line -> line.split(" "))
                .map(words -> new Entry(words[0], words[1], words[2]))
                .toList();
    }

    /** Whether the member has finished at least this many files and is in the middle of another. */
    boolean isWorking(String member, int finished) throws IOException {
        long lines = entries().stream()
                .filter(entry -> entry.member().equals(member))
                .count();
        return lines > 2L * finished && lines % 2 == 1;
    }

    /** Whether the entries of one file show that it was finished, and that only a killed member's work was repeated. */
    static boolean isFinishedOnce(List<Entry> history, Set<String> killed) {
        int last = history.size() - 1;
        return last > 0
                && history.get(last).event().equals(FINISHED)
                && history.get(last).member().equals(history.get(last - 1).member())
                && history.subList(0, last - 1).stream().allMatch(entry -> killed.contains(entry.member()));
    }
}
