// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * The stored state of the parcels, with one file each. All JVMs append to it, so its lines have the order of the
 * events. It knows no locks and refuses nothing.
 */
record ParcelLedger(Path folder) {

    static final List<String> STAGES = List.of("pick", "pack", "ship");

    enum Act {
        ADOPTS,
        ACQUIRES,
        WORKS,
        FAILS,
        HANGS,
        LEAVES
    }

    record Line(Act act, String stage, long token, long pid) {}

    void append(int parcel, Line line) {
        String text = line.act() + " " + line.stage() + " " + line.token() + " " + line.pid() + "\n";
        try {
            Files.writeString(fileOf(parcel), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    List<Line> of(int parcel) {
        try {
            return (Files.exists(fileOf(parcel)) ? Files.readAllLines(fileOf(parcel)) : List.<String>of())
                    .stream()
                            .map(text -> text.split(" ", -1))
                            .map(words -> new Line(
                                    Act.valueOf(words[0]),
                                    words[1],
                                    Long.parseLong(words[2]),
                                    Long.parseLong(words[3])))
                            .toList();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    boolean has(int parcel, Act act, String stage) {
        return of(parcel).stream()
                .anyMatch(line -> line.act() == act && line.stage().equals(stage));
    }

    private Path fileOf(int parcel) {
        return folder.resolve("parcel-" + parcel);
    }
}
