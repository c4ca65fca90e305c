// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.handovers;

import io.camelredlock.component.fixture.JmsBroker;
import java.nio.file.Path;
import java.time.Duration;

/** The kinds of consumer. */
enum Input {
    /** Works as {@code file:} does: it does not wait for an exchange, and a completion acknowledges the item. */
    POLLING,
    /** Waits for each exchange within its poll, and then acknowledges the item over its connection. */
    ACKNOWLEDGING_POLL,
    /** Camel's timer. The first step reads an item, and a completion acknowledges it. */
    TIMER,
    /** Waits for each exchange on its own thread, and saves its position only when it closes. */
    LISTENING,
    /** Delivers until it is stopped, and then waits for no exchange. */
    NOT_SUSPENDABLE,
    /** Cannot be suspended, and gets no item twice. Its stop first stops the steps, and then waits for the exchange. */
    NEVER_REDELIVERING,
    FOLDER,
    FTP,
    DURABLE_JMS;

    boolean polls() {
        return this == POLLING || this == ACKNOWLEDGING_POLL || this == FOLDER || this == FTP;
    }

    boolean isSuspendable() {
        return this != NOT_SUSPENDABLE && this != NEVER_REDELIVERING;
    }

    boolean isReal() {
        return compareTo(FOLDER) >= 0;
    }

    Source open(Partner partner, Path folder, JmsBroker broker) throws Exception {
        return switch (this) {
            case POLLING -> PartnerEndpoint.source(partner, (endpoint, route) -> endpoint.new Polling(route));
            case LISTENING -> PartnerEndpoint.source(partner, (endpoint, route) -> endpoint.new Listening(route));
            case NOT_SUSPENDABLE ->
                PartnerEndpoint.source(partner, (endpoint, route) -> endpoint.new NotSuspendable(route));
            case ACKNOWLEDGING_POLL ->
                PartnerEndpoint.source(partner, (endpoint, route) -> endpoint.new AcknowledgingPoll(route));
            case NEVER_REDELIVERING ->
                (member, from) -> PartnerEndpoint.source(
                                partner, (endpoint, route) -> endpoint.new NeverRedelivering(route))
                        .route(member, from)
                        // Stopped steps fail an exchange only at its next step.
                        .process(first -> Partner.pass(Duration.ofMillis(300)));
            case TIMER ->
                (member, from) -> {
                    ItemReader reader = new ItemReader(partner, member.getName());
                    return from.apply("timer:read?delay=0&period=100")
                            .process(tick -> tick.setRouteStop(!reader.readInto(tick)));
                };
            case FOLDER -> new FolderSource(partner, folder);
            case FTP -> new FtpSource(partner, folder);
            case DURABLE_JMS ->
                new DurableSubscription(partner, broker, folder.getFileName().toString());
        };
    }
}
