// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.handovers;

import io.camelredlock.testkit.FreePorts;
import java.nio.file.Path;
import java.util.List;
import org.apache.ftpserver.ConnectionConfigFactory;
import org.apache.ftpserver.FtpServer;
import org.apache.ftpserver.FtpServerFactory;
import org.apache.ftpserver.ftplet.DefaultFtplet;
import org.apache.ftpserver.ftplet.FtpException;
import org.apache.ftpserver.ftplet.FtpRequest;
import org.apache.ftpserver.ftplet.FtpSession;
import org.apache.ftpserver.ftplet.FtpletResult;
import org.apache.ftpserver.listener.ListenerFactory;
import org.apache.ftpserver.usermanager.impl.BaseUser;
import org.apache.ftpserver.usermanager.impl.WritePermission;

/** A real FTP server that allows one login at a time. Each member logs in under its own name. */
final class OneLoginFtpServer implements AutoCloseable {

    /** Hears of each command before the server runs it, and may delay it. */
    interface Observer {
        void before(String member, String command, String argument);
    }

    private static final String PASSWORD = "test";

    private final int port = FreePorts.next();
    private final FtpServerFactory settings = new FtpServerFactory();
    private final Path folder;
    private final FtpServer server;

    OneLoginFtpServer(Path folder, Observer observer) throws FtpException {
        this.folder = folder;
        ListenerFactory listener = new ListenerFactory();
        listener.setServerAddress("127.0.0.1");
        listener.setPort(port);
        settings.addListener("default", listener.createListener());
        ConnectionConfigFactory limits = new ConnectionConfigFactory();
        limits.setMaxLogins(1);
        limits.setMaxThreads(8); // by default a delayed command would hold up all other connections
        settings.setConnectionConfig(limits.createConnectionConfig());
        settings.getFtplets().put("observer", new DefaultFtplet() {
            @Override
            public FtpletResult beforeCommand(FtpSession session, FtpRequest request) {
                if (request.getCommand().equals("USER")) {
                    session.setAttribute("member", request.getArgument());
                }
                if (session.getAttribute("member") instanceof String member) {
                    observer.before(member, request.getCommand(), request.getArgument());
                }
                return FtpletResult.DEFAULT;
            }
        });
        server = settings.createServer();
        server.start();
    }

    /** Gives the member an account, and returns the URI of a consumer. */
    String admit(String member) throws FtpException {
        BaseUser account = new BaseUser();
        account.setName(member);
        account.setPassword(PASSWORD);
        account.setHomeDirectory(folder.toString());
        account.setAuthorities(List.of(new WritePermission()));
        settings.getUserManager().save(account);
        return "ftp://" + member + "@127.0.0.1:" + port + "/?password=" + PASSWORD + "&passiveMode=true";
    }

    @Override
    public void close() {
        server.stop();
    }
}
