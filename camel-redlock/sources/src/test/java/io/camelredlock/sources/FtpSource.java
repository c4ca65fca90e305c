// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import com.jcraft.jsch.JSch;
import com.jcraft.jsch.JSchException;
import com.jcraft.jsch.Session;
import io.camelredlock.component.fixture.FolderServers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.ftpserver.Version;
import org.apache.sshd.server.SshServer;

/** The folder "inbox" of an FTP or SFTP server. */
final class FtpSource implements Source {

    private final String scheme;
    private final FolderSource inbox;
    private final FolderServers servers;
    private final Path knownHosts;

    FtpSource(Path folder, String scheme) throws Exception {
        this.scheme = scheme;
        inbox = new FolderSource(Files.createDirectory(folder.resolve("inbox")));
        servers = FolderServers.withDefaults(folder);
        knownHosts = Files.createFile(folder.resolve("known_hosts"));
        learnHostKey();
    }

    private void learnHostKey() throws JSchException {
        JSch ssh = new JSch();
        ssh.setKnownHosts(knownHosts.toString());
        Session first = ssh.getSession(FolderServers.USER, "127.0.0.1", servers.port("sftp"));
        first.setConfig("StrictHostKeyChecking", "no");
        first.setPassword(FolderServers.PASSWORD.getBytes(StandardCharsets.UTF_8));
        first.connect();
        first.disconnect();
    }

    @Override
    public Map<String, String> placeholders() {
        return Map.of(
                "server",
                "127.0.0.1:" + servers.port(scheme),
                "knownHosts",
                knownHosts.toString(),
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
        return scheme.equals("ftp")
                ? "Apache FtpServer " + Version.getVersion()
                : "Apache MINA SSHD " + SshServer.class.getPackage().getImplementationVersion();
    }

    @Override
    public void close() throws IOException {
        servers.close();
    }
}
