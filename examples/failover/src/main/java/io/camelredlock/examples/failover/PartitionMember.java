// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.failover;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockLeadershipPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.main.Main;

/** One of the JVMs that share twelve partitions. Each partition is a route that appends to a ledger of its own. */
final class PartitionMember extends RouteBuilder {

    private final String name;
    private final Path ledgers;

    private PartitionMember(String name, Path ledgers) {
        this.name = name;
        this.ledgers = ledgers;
    }

    /** Runs until SIGTERM. The arguments are its name, the Redis nodes and the folder of the ledgers. */
    public static void main(String[] arguments) throws Exception {
        Main camel = new Main();
        camel.addProperty("camel.cluster.redlock.nodes", arguments[1]);
        camel.addProperty("camel.cluster.redlock.key-prefix", "redlock:");
        camel.addProperty("camel.cluster.redlock.member-id", arguments[0]);
        camel.addProperty("camel.cluster.redlock.balance", "true");
        camel.addProperty("camel.cluster.redlock.partitions.shard", "12");
        camel.configure().addRoutesBuilder(new PartitionMember(arguments[0], Path.of(arguments[2])));
        camel.run();
    }

    @Override
    public void configure() {
        routeTemplate("shard")
                .templateParameter("partition")
                .from("master:shard-{{partition}}:timer:shard-{{partition}}?period=100&delay=0")
                .routePolicy(new RedlockLeadershipPolicy())
                .setHeader("partition", constant("{{partition}}"))
                .process(this::append);
    }

    private void append(Exchange exchange) throws IOException {
        Path file = ledgers.resolve(exchange.getMessage().getHeader("partition", String.class));
        try (Ledger ledger = new Ledger(file, true)) {
            ledger.append(
                    name, Objects.requireNonNull(exchange.getProperty(RedlockConstants.FENCING_TOKEN, Long.class)));
        }
    }
}
