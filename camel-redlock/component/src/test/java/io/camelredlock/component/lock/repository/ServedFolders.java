// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.repository;

import io.camelredlock.component.fixture.FolderServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.util.FileSystemUtils;

/** A temporary folder and its {@link FolderServers}, for the tests of a class. */
final class ServedFolders implements BeforeAllCallback, AfterAllCallback {

    private Path root;
    private FolderServers servers;

    @Override
    public void beforeAll(ExtensionContext context) throws Exception {
        root = Files.createTempDirectory("folders");
        servers = new FolderServers(root);
    }

    FolderServers servers() {
        return servers;
    }

    /** Names a subfolder that no other test uses. */
    Path newFolder() {
        return root.resolve(UUID.randomUUID().toString());
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        servers.close();
        FileSystemUtils.deleteRecursively(root);
    }
}
