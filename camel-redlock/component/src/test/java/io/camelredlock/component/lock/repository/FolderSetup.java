// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.repository;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The consumer options that the manual recommends for each kind of folder. */
enum FolderSetup {
    FILE_MOVE(
            "file",
            "readLock=idempotent&idempotentRepository=#once&idempotentKey=${file:name}-${file:size}-${file:modified}"),
    FILE_NOOP("file", FILE_MOVE.options + "&noop=true&idempotent=false"),
    SFTP_MOVE("sftp", "move=.done&inProgressRepository=#once&maxMessagesPerPoll=5"),
    SFTP_NOOP("sftp", "noop=true&idempotent=true&idempotentRepository=#once&maxMessagesPerPoll=5"),
    FTP_MOVE("ftp", SFTP_MOVE.options),
    FTP_NOOP("ftp", SFTP_NOOP.options);

    final String scheme;
    final String options;

    FolderSetup(String scheme, String options) {
        this.scheme = scheme;
        this.options = options;
    }

    boolean moves() {
        return !options.contains("noop");
    }

    /** If two members create the target of their moves at once, one move may fail, and its file would stay. */
    static void createTargets(Path folder) throws IOException {
        for (String target : List.of(".camel", ".done", ".failed")) {
            Files.createDirectories(folder.resolve(target));
        }
    }

    /** Adds numbered files to the folder and returns their names. Each appears complete. */
    static List<String> deliver(Path folder, int from, int count) throws IOException {
        createTargets(folder);
        List<String> names = new ArrayList<>();
        for (int number = from; number < from + count; number++) {
            String name = folder.getFileName() + "-" + number + ".txt";
            Path hidden = Files.writeString(folder.resolve("." + name), name);
            Files.move(hidden, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
            names.add(name);
        }
        return names;
    }

    static List<Path> filesIn(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(Files::isRegularFile).toList();
        }
    }
}
