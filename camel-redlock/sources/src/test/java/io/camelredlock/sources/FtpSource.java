// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import io.camelredlock.component.fixture.FolderServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.ftpserver.Version;

/** The folder "inbox" of an FTP server. */
final class FtpSource implements Source {

    private final FolderSource inbox;
    private final FolderServers servers;

    FtpSource(Path folder) throws Exception {
        inbox = new FolderSource(Files.createDirectory(folder.resolve("inbox")));
        servers = FolderServers.withDefaults(folder);
    }

    @Override
    public Map<String, String> placeholders() {
        return Map.of(
                "server",
                "127.0.0.1:" + servers.port("ftp"),
                "user",
                FolderServers.USER,
                "password",
                FolderServers.PASSWORD);
    }

    @Override
    public void send(int item) throws IOException {
        inbox.send(item);
    }

    @Override
    public String server() {
        return "Apache FtpServer " + Version.getVersion();
    }

    @Override
    public void close() throws IOException {
        servers.close();
    }
}
