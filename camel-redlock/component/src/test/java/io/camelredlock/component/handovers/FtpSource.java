// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.handovers;

import io.camelredlock.component.handovers.Partner.Act;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Function;
import org.apache.camel.CamelContext;
import org.apache.camel.model.RouteDefinition;
import org.apache.ftpserver.ftplet.FtpException;

/** Tells the partner what a distant FTP server sees. Moving a file takes several commands, and brings the next one. */
final class FtpSource implements Source {

    private static final Duration ROUND_TRIP = Duration.ofMillis(20);

    private final Partner partner;
    private final Path folder;
    private final OneLoginFtpServer server;

    FtpSource(Partner partner, Path folder) throws FtpException {
        this.partner = partner;
        this.folder = folder;
        FolderSource.put(folder, 0);
        server = new OneLoginFtpServer(folder, this::record);
    }

    private void record(String member, String command, String argument) {
        Partner.pass(ROUND_TRIP);
        switch (command) {
            case "USER" -> partner.perform(member, Act.OPEN);
            case "RETR" -> partner.perform(member, Act.READ, Integer.parseInt(argument));
            case "RNTO" -> move(member, Integer.parseInt(argument.replaceAll(".*/", "")));
            case "QUIT" -> partner.perform(member, Act.CLOSE);
            default -> {}
        }
    }

    private void move(String member, int item) {
        if (partner.acknowledge(member, item) && partner.has(item + 1)) {
            FolderSource.put(folder, item + 1);
        }
    }

    @Override
    public RouteDefinition route(CamelContext member, Function<String, RouteDefinition> from) throws FtpException {
        // A poll would disturb a move on another thread, because both use one connection.
        return from.apply(server.admit(member.getName()) + "&move=done&initialDelay=0&delay=3000")
                .convertBodyTo(String.class);
    }

    @Override
    public void close() {
        server.close();
    }
}
