// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.handovers;

import io.camelredlock.component.handovers.Partner.Act;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.model.RouteDefinition;

/** A real folder. Moving a finished file is slow, as to another volume, and brings the next file. */
final class FolderSource implements Source {

    private final Partner partner;
    private final Path folder;

    FolderSource(Partner partner, Path folder) {
        this.partner = partner;
        this.folder = folder;
        put(folder, 0);
    }

    /** Adds a whole file at once. Both its name and its content are the number of the item. */
    static void put(Path folder, int item) {
        String name = String.valueOf(item);
        try {
            Files.move(Files.writeString(folder.resolve("." + name), name), folder.resolve(name));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public RouteDefinition route(CamelContext member, Function<String, RouteDefinition> from) {
        String uri = "file:" + folder + "?initialDelay=0&delay=100&move=${bean:archive.target}";
        member.getRegistry().bind("archive", new Archive(member.getName()));
        return from.apply(uri)
                .process(exchange -> partner.perform(member.getName(), Act.READ, itemOf(exchange)))
                .convertBodyTo(String.class);
    }

    /** Camel asks this bean for the target when it moves a file. */
    public final class Archive {
        private final String member;

        Archive(String member) {
            this.member = member;
        }

        public String target(Exchange finished) {
            int item = itemOf(finished);
            if (partner.acknowledge(member, item) && partner.has(item + 1)) {
                put(folder, item + 1);
            }
            return "done/" + item;
        }
    }

    private static int itemOf(Exchange exchange) {
        return exchange.getMessage().getHeader(Exchange.FILE_NAME, int.class);
    }
}
