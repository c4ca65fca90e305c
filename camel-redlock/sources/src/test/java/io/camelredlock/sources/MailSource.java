// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static io.camelredlock.sources.ServerProcess.HOST;

import com.icegreen.greenmail.user.GreenMailUser;
import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.GreenMailUtil;
import com.icegreen.greenmail.util.ServerSetup;
import io.camelredlock.testkit.FreePorts;
import java.util.Map;

/** The inbox of an IMAP server, with a mail for each item. */
final class MailSource implements Source {

    private final ServerSetup imap = new ServerSetup(FreePorts.next(), HOST, ServerSetup.PROTOCOL_IMAP);
    private final GreenMail server;
    private final GreenMailUser user;

    MailSource() {
        imap.setServerStartupTimeout(PATIENCE.toMillis());
        server = new GreenMail(imap);
        server.start();
        user = server.setUser("orders@localhost", "camel", "test");
    }

    @Override
    public Map<String, String> placeholders() {
        return Map.of("server", HOST + ":" + imap.getPort(), "user", user.getLogin(), "password", user.getPassword());
    }

    @Override
    public void send(int item) {
        String headers = "Message-ID: <" + item + "@localhost>\r\nFrom: shop@localhost\r\nContent-Type: text/plain\r\n";
        user.deliver(GreenMailUtil.newMimeMessage(headers + "\r\n" + item));
    }

    @Override
    public void close() {
        server.stop();
    }
}
