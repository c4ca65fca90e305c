// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.handovers;

import io.camelredlock.component.handovers.Partner.Act;
import java.nio.file.Path;
import java.util.function.Function;
import org.apache.camel.CamelContext;
import org.apache.camel.model.RouteDefinition;
import org.apache.ftpserver.ftplet.FtpException;

/** Tells the partner what an FTP server sees. Deleting a file brings the next one. */
final class FtpSource implements Source {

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
        switch (command) {
            case "USER" -> partner.perform(member, Act.OPEN);
            case "RETR" -> partner.perform(member, Act.READ, Integer.parseInt(argument));
            case "DELE" -> delete(member, Integer.parseInt(argument));
            case "QUIT" -> partner.perform(member, Act.CLOSE);
            default -> {}
        }
    }

    private void delete(String member, int item) {
        if (partner.acknowledge(member, item) && partner.has(item + 1)) {
            FolderSource.put(folder, item + 1);
        }
    }

    @Override
    public RouteDefinition route(CamelContext member, Function<String, RouteDefinition> from) throws FtpException {
        return from.apply(server.admit(member.getName()) + "&initialDelay=0&delay=100")
                .convertBodyTo(String.class);
    }

    @Override
    public void close() {
        server.close();
    }
}
