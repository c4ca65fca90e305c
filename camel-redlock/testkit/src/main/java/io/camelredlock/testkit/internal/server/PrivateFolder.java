// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.Locale;

/** Makes a folder that only this user may change, because the kit runs programs from it. */
final class PrivateFolder {

    private PrivateFolder() {}

    /** Creates the folder if necessary, and returns its real path. Refuses a folder of another user. */
    static Path at(Path folder) throws IOException {
        boolean isNew = !Files.isDirectory(folder);
        if (isNew && OperatingSystem.IS_WINDOWS) {
            Files.createDirectories(folder);
        } else if (isNew) {
            Files.createDirectories(
                    folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
        String user = System.getProperty("user.name");
        UserPrincipal owner = Files.getOwner(folder, LinkOption.NOFOLLOW_LINKS);
        if (!(OperatingSystem.IS_WINDOWS ? isOursOnWindows(folder, owner, user) : isOurs(owner, user))) {
            throw new IOException("it belongs to " + owner.getName() + ", not to " + user + ", so remove it");
        }
        if (isNew && OperatingSystem.IS_WINDOWS) {
            admitOnly(owner, folder);
        }
        return folder.toRealPath();
    }

    private static boolean isOurs(UserPrincipal owner, String user) {
        return owner.getName().equals(user) || user.equals("?"); // "?": a user without a name, as in some containers
    }

    /**
     * The files of an administrator belong to their group, and a service has another name than its account. A new file
     * shows both.
     */
    private static boolean isOursOnWindows(Path folder, UserPrincipal owner, String user) throws IOException {
        if (owner.getName().toLowerCase(Locale.ROOT).endsWith("\\" + user.toLowerCase(Locale.ROOT))) {
            return true;
        }
        Path ours = Files.createTempFile(folder, "owner", null);
        try {
            return Files.getOwner(ours).equals(owner);
        } finally {
            Files.deleteIfExists(ours);
        }
    }

    /** A new folder inherits the permissions of a temporary folder that several users may share. */
    private static void admitOnly(UserPrincipal owner, Path folder) throws IOException {
        Files.getFileAttributeView(folder, AclFileAttributeView.class)
                .setAcl(List.of(AclEntry.newBuilder()
                        .setType(AclEntryType.ALLOW)
                        .setPrincipal(owner)
                        .setPermissions(AclEntryPermission.values())
                        .setFlags(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT)
                        .build()));
    }
}
