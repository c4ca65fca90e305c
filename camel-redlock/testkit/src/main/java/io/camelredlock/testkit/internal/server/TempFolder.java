// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.server;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;

/** The kit's temporary folder, which all JVMs of one user share. */
public final class TempFolder {

    private TempFolder() {}

    /** Creates the folder if necessary. Refuses a folder of another user, because the kit runs programs from it. */
    public static Path folder() throws IOException {
        String user = System.getProperty("user.name");
        Path folder = Path.of(System.getProperty("java.io.tmpdir"), "camel-redlock-testkit-" + user);
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(
                    folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
        String owner = Files.getOwner(folder, LinkOption.NOFOLLOW_LINKS).getName();
        if (!owner.equals(user) && !user.equals("?")) { // "?": a user without a name, as in some containers
            throw new IOException(
                    folder + " belongs to " + owner + ", not to " + user + "; remove it or set another java.io.tmpdir");
        }
        return folder.toRealPath();
    }

    /** Removes a folder recursively and ignores files that vanish meanwhile. */
    public static void delete(Path folder) {
        File[] entries = Files.isSymbolicLink(folder) ? null : folder.toFile().listFiles();
        Stream.ofNullable(entries).flatMap(Stream::of).forEach(entry -> delete(entry.toPath()));
        try {
            Files.deleteIfExists(folder);
        } catch (IOException e) {
            throw new UncheckedIOException("could not remove " + folder, e);
        }
    }
}
