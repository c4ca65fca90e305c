// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.repository;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ftpserver.ConnectionConfigFactory;
import org.apache.ftpserver.FtpServer;
import org.apache.ftpserver.FtpServerFactory;
import org.apache.ftpserver.ftplet.FtpException;
import org.apache.ftpserver.listener.Listener;
import org.apache.ftpserver.listener.ListenerFactory;
import org.apache.ftpserver.usermanager.impl.BaseUser;
import org.apache.ftpserver.usermanager.impl.WritePermission;
import org.apache.sshd.common.file.virtualfs.VirtualFileSystemFactory;
import org.apache.sshd.core.CoreModuleProperties;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.keyprovider.SimpleGeneratorHostKeyProvider;
import org.apache.sshd.server.session.ServerSession;
import org.apache.sshd.sftp.server.FileHandle;
import org.apache.sshd.sftp.server.Handle;
import org.apache.sshd.sftp.server.SftpEventListener;
import org.apache.sshd.sftp.server.SftpSubsystemFactory;

/** An SFTP and an FTP server on the loopback address, which serve one folder. */
final class FolderServers implements AutoCloseable {

    private static final String HOST = "127.0.0.1";
    private static final String USER = "camel";
    private static final String PASSWORD = "test";

    /** How many of the next SFTP downloads fail. */
    final AtomicInteger downloadsToBreak = new AtomicInteger();

    private final Path root;
    private final SshServer sftp = SshServer.setUpDefaultServer();
    private final FtpServer ftp;
    private final Listener ftpListener;

    FolderServers(Path root) throws IOException, FtpException {
        this.root = root;
        startSftp();
        ListenerFactory listener = new ListenerFactory();
        listener.setServerAddress(HOST);
        listener.setPort(0);
        ftpListener = listener.createListener();
        ftp = createFtp();
        ftp.start();
    }

    private void startSftp() throws IOException {
        SftpSubsystemFactory files = new SftpSubsystemFactory();
        files.addSftpEventListener(new SftpEventListener() {
            @Override
            public void opening(ServerSession session, String remote, Handle handle) throws IOException {
                if (handle instanceof FileHandle && downloadsToBreak.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
                    throw new IOException("the test breaks this download");
                }
            }
        });
        CoreModuleProperties.TCP_NODELAY.set(sftp, true);
        sftp.setHost(HOST);
        sftp.setKeyPairProvider(new SimpleGeneratorHostKeyProvider());
        sftp.setPasswordAuthenticator((user, password, session) -> USER.equals(user) && PASSWORD.equals(password));
        sftp.setFileSystemFactory(new VirtualFileSystemFactory(root));
        sftp.setSubsystemFactories(List.of(files));
        sftp.start();
    }

    private FtpServer createFtp() throws FtpException {
        BaseUser user = new BaseUser();
        user.setName(USER);
        user.setPassword(PASSWORD);
        user.setHomeDirectory(root.toString());
        user.setAuthorities(List.of(new WritePermission()));
        ConnectionConfigFactory connections = new ConnectionConfigFactory();
        connections.setMaxLogins(0);
        FtpServerFactory server = new FtpServerFactory();
        server.setConnectionConfig(connections.createConnectionConfig());
        server.addListener("default", ftpListener);
        server.getUserManager().save(user);
        return server.createServer();
    }

    /** Returns the URI of a subfolder for {@code file}, {@code sftp} or {@code ftp}, with Camel's options appended. */
    String uri(String scheme, String folder, String options) {
        String start =
                switch (scheme) {
                    case "sftp" ->
                        remote(scheme, sftp.getPort(), folder)
                                + "useUserKnownHostsFile=false&preferredAuthentications=password&stepwise=false&";
                    case "ftp" -> remote(scheme, ftpListener.getPort(), folder) + "passiveMode=true&stepwise=false&";
                    default -> "file:" + root.resolve(folder) + "?";
                };
        return start + options;
    }

    private static String remote(String scheme, int port, String folder) {
        return scheme + "://" + USER + "@" + HOST + ":" + port + "/" + folder + "?password=" + PASSWORD + "&";
    }

    @Override
    public void close() throws IOException {
        ftp.stop();
        sftp.stop(true);
    }
}
