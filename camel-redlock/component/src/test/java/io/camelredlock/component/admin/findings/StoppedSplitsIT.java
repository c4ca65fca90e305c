// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.findings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.Findings;
import io.camelredlock.component.fixture.LeavingLeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.camel.Exchange;
import org.apache.camel.builder.DeadLetterChannelBuilder;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.OnExceptionDefinition;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.model.SplitDefinition;
import org.apache.camel.support.SynchronizationAdapter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Gives each shape of a split a bad line, and compares the finding {@code split-drops-parts} with what Camel then does.
 */
@Tag("thorough")
@Tag("camel-contract")
final class StoppedSplitsIT extends LeavingLeader {

    private enum Handler {
        NONE,
        HANDLED,
        CONTINUED,
        PASSED_ON,
        HANDLED_WITH_ROLLBACK_MARK,
        DEAD_LETTERS,
        DEAD_LETTERS_BUT_ALL_CONTINUED
    }

    /** Which of the polling route, the splitting one and the storing one exist, and which has the handler. */
    private enum Place {
        ONE_ROUTE,
        CALLED_SPLIT,
        CALLED_STEP,
        ONLY_IN_CALLER
    }

    private enum Options {
        GOES_ON,
        STOPS,
        STOPS_WITH_ORIGINAL,
        STOPS_SHARED,
        STOPS_SHARED_WITH_ORIGINAL
    }

    private final Map<String, String> kept = new ConcurrentHashMap<>();
    private final Map<String, Boolean> hasFailed = new ConcurrentHashMap<>();

    @Test
    void exactlyTheRoutesThatDropTheLastLineHaveTheFinding(@TempDir Path folder) throws Exception {
        List<String> ids = new ArrayList<>();
        start(r -> {
            r.from("direct:keep").process(this::keep);
            for (Handler handler : Handler.values()) {
                for (Place place : Place.values()) {
                    for (Options options : Options.values()) {
                        ids.add(addShape(r, folder, handler, place, options));
                    }
                }
            }
        });
        await().until(() -> hasFailed.size() == ids.size());

        assertThat(ids)
                .filteredOn(id -> Boolean.FALSE.equals(hasFailed.get(id))
                        && !kept.getOrDefault(id, "").contains("3"))
                .map(id -> id + ":split-drops-parts")
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(Findings.of(a.context).stream()
                        .filter(found -> !found.endsWith("-takes-item"))
                        .toList());
    }

    private String addShape(RouteBuilder r, Path folder, Handler handler, Place place, Options options)
            throws IOException {
        String id = handler + "-" + place + "-" + options;
        Files.writeString(Files.createDirectory(folder.resolve(id)).resolve("lines"), "1;bad;3");
        RouteDefinition poller = r.from("master:orders:file:" + folder.resolve(id) + "?initialDelay=0&repeatCount=1")
                .routeId(id);
        RouteDefinition called = place == Place.ONE_ROUTE ? poller : r.from("direct:" + id);
        addHandler(
                r,
                place == Place.ONLY_IN_CALLER ? poller : called,
                handler,
                options.name().contains("ORIGINAL"));
        poller.process(this::watchEnd);
        boolean callsSplit = place == Place.CALLED_SPLIT || place == Place.ONLY_IN_CALLER;
        SplitDefinition split = (callsSplit ? called : poller).split(r.body().tokenize(";"));
        split.setStopOnException(String.valueOf(options != Options.GOES_ON));
        split.setShareUnitOfWork(String.valueOf(options.name().contains("SHARED")));
        if (place != Place.ONE_ROUTE) {
            (callsSplit ? poller : split).to("direct:" + id);
        }
        (place == Place.CALLED_STEP ? called : split)
                .process(line -> line.getMessage()
                        .setBody(Integer.parseInt(line.getMessage().getBody(String.class))))
                .process(this::keep);
        return id;
    }

    private static void addHandler(RouteBuilder r, RouteDefinition route, Handler handler, boolean usesOriginal) {
        if (handler.name().startsWith("DEAD_LETTERS")) {
            DeadLetterChannelBuilder channel = r.deadLetterChannel("direct:keep");
            route.errorHandler(usesOriginal ? channel.useOriginalMessage() : channel);
        }
        if (handler != Handler.NONE && handler != Handler.DEAD_LETTERS) {
            OnExceptionDefinition clause = route.onException(Exception.class).to("direct:keep");
            if (handler == Handler.HANDLED_WITH_ROLLBACK_MARK) {
                clause.markRollbackOnly();
            }
            clause.setUseOriginalMessage(String.valueOf(usesOriginal));
            (handler.name().endsWith("CONTINUED")
                            ? clause.continued(true)
                            : clause.handled(handler.name().startsWith("HANDLED")))
                    .end();
        }
    }

    private void keep(Exchange exchange) {
        kept.merge(exchange.getFromRouteId(), exchange.getMessage().getBody(String.class), String::concat);
    }

    private void watchEnd(Exchange file) {
        file.getExchangeExtension().addOnCompletion(new SynchronizationAdapter() {
            @Override
            public void onDone(Exchange ended) {
                hasFailed.put(ended.getFromRouteId(), ended.isFailed());
            }
        });
    }
}
