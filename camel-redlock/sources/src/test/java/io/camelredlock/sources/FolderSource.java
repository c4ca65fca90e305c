// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;

/** A local folder, with a file for each item. */
record FolderSource(Path folder) implements Source {

    @Override
    public Map<String, String> placeholders() {
        return Map.of("folder", folder.toString());
    }

    /** Camel ignores a name that begins with a dot, and so reads no half-written file. */
    @Override
    public void send(int item) throws IOException {
        Path hidden = Files.writeString(folder.resolve("." + item), Integer.toString(item));
        Files.move(hidden, folder.resolve(item + ".txt"), StandardCopyOption.ATOMIC_MOVE);
    }
}
