// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import static io.camelredlock.sources.ServerProcess.HOST;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.camelredlock.testkit.FreePorts;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.Store;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Properties;

/**
 * The inbox of Debian's Dovecot, with a mail for each item. Only root can start it, because it keeps the mails as
 * another user.
 */
final class MailSource implements Source {

    private static final String USER = "camel";
    private static final String PASSWORD = "test";

    private final int port = FreePorts.next();
    private final Session session = Session.getInstance(new Properties());
    private final Store sender = session.getStore("imap");
    private final ServerProcess server;

    MailSource(Path folder) throws IOException, MessagingException {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.setOwner(
                Files.createDirectory(folder.resolve("home")),
                folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
        Path settings = Files.writeString(folder.resolve("dovecot.conf"), settings(folder));
        server = new ServerProcess(folder, new ProcessBuilder("/usr/sbin/dovecot", "-F", "-c", settings.toString()));
        server.awaitAnswerTo(() -> sender.connect(HOST, port, USER, PASSWORD));
    }

    private String settings(Path folder) {
        return """
                base_dir = %1$s/run
                state_dir = %1$s/state
                log_path = /dev/stderr
                mail_location = maildir:~/mail
                protocols = imap
                ssl = no
                listen = %2$s
                service imap-login {
                  inet_listener imap {
                    port = %3$s
                  }
                }
                passdb {
                  driver = static
                  args = password=%4$s
                }
                userdb {
                  driver = static
                  args = uid=nobody gid=nogroup home=%1$s/home
                }
                """.formatted(folder, HOST, port, PASSWORD);
    }

    @Override
    public Map<String, String> placeholders() {
        return Map.of("server", HOST + ":" + port, "user", USER, "password", PASSWORD);
    }

    @Override
    public void send(int item) throws MessagingException {
        String mail = "Message-ID: <" + item + "@localhost>\r\nContent-Type: text/plain\r\n\r\n" + item;
        Message[] mails = {new MimeMessage(session, new ByteArrayInputStream(mail.getBytes(UTF_8)))};
        sender.getFolder("INBOX").appendMessages(mails);
    }

    @Override
    public void close() throws MessagingException {
        try (server) {
            sender.close();
        }
    }
}
