// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.findings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.LeadershipLostException;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.Findings;
import io.camelredlock.component.fixture.LeavingLeader;
import io.camelredlock.component.internal.cluster.drain.MasterRouteShutdown;
import io.camelredlock.core.Lease;
import io.camelredlock.core.RedlockException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.ProcessorDefinition;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.model.TryDefinition;
import org.apache.camel.support.SynchronizationAdapter;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ends a lease at three moments of a polled file in each shape. No handler may make that file count as done. */
@Tag("slow")
@Tag("lengthy")
@Tag("camel-contract")
final class PolledFilesIT extends LeavingLeader {

    private enum Handler {
        NARROW,
        DEAD_LETTERS,
        DEAD_LETTERS_BUT_OURS,
        HANDLED,
        HANDLED_WITH_ROLLBACK_MARK,
        CATCH,
        CATCH_BUT_OURS
    }

    /** Where the handler is, and which steps lie between it and the work. */
    private enum Shape {
        PLAIN,
        IN_SPLIT,
        AROUND_MULTICAST,
        CALLED,
        CALLED_WITH_SPLIT,
        ONLY_BEFORE_POLL,
        ONLY_TAPPED
    }

    private enum Moment {
        AFTER_POLL,
        FIRST_LINE,
        LAST_LINE
    }

    private final List<Import> imports = new ArrayList<>();

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noRouteLosesItsFile(boolean isJob) throws Exception {
        start(r -> {
            for (Handler handler : Handler.values()) {
                for (Shape shape : Shape.values()) {
                    for (Moment moment : Moment.values()) {
                        imports.add(new Import(handler, shape, moment));
                        imports.getLast().addTo(r, isJob);
                    }
                }
            }
        });
        await("each file").until(() -> imports.stream().allMatch(one -> one.isHeld));
        nodes.get(0).freeze();
        await("each loss").until(() -> imports.stream().allMatch(Import::hasLostLease));
        workMayEnd.countDown();
        await("each end").until(() -> imports.stream().allMatch(one -> one.hasEnded));

        assertThat(imports).filteredOn(Import::hasLostFile).map(one -> one.id).isEmpty();
        assertThat(Findings.of(a.context)).isEmpty();
    }

    /** One route and its file. */
    private final class Import {

        final Handler handler;
        final Shape shape;
        final Moment moment;
        final String id;
        final Queue<String> stored = new ConcurrentLinkedQueue<>();
        volatile boolean isHeld;
        final AtomicBoolean hasFired = new AtomicBoolean();
        volatile boolean hasEnded;
        volatile @Nullable Lease tick;

        Import(Handler handler, Shape shape, Moment moment) {
            this.handler = handler;
            this.shape = shape;
            this.moment = moment;
            this.id = handler + "-" + shape + "@" + moment;
        }

        void addTo(RouteBuilder r, boolean isJob) throws IOException {
            Path inbox = Files.createDirectory(folder.resolve(id));
            Files.writeString(inbox.resolve("lines"), "1;2");
            r.bindToRegistry(
                    id, (Processor) line -> stored.add(line.getMessage().getBody(String.class)));
            RouteDefinition route = r.from((isJob ? "" : "master:orders:") + "timer:" + id + "?delay=0")
                    .routeId(id);
            RouteDefinition called = r.from("direct:" + id);
            addClauses(r, shape.name().matches("(CALLED|ONLY).*") ? called : route);
            route.filter(later -> hasFired.getAndSet(true)).stop();
            route.process(this::watchEnd);
            if (isJob) {
                route.to("redlock:" + id + "?operation=oncePerTick&period=36500d");
            }
            if (shape == Shape.ONLY_BEFORE_POLL) {
                guard(route, notice -> notice.to("direct:" + id));
            }
            route.pollEnrich("file:" + inbox + "?delete=true&initialDelay=0")
                    .process(file -> holdIf(moment == Moment.AFTER_POLL, file));
            switch (shape) {
                case PLAIN -> guard(route, this::work);
                case IN_SPLIT -> guard(route.split(r.body().tokenize(";")), this::work);
                case AROUND_MULTICAST -> guard(route, block -> work(block.multicast()));
                case CALLED, CALLED_WITH_SPLIT -> route.to("direct:" + id);
                case ONLY_BEFORE_POLL -> work(route);
                case ONLY_TAPPED -> work(route.wireTap("direct:" + id));
            }
            guard(
                    shape == Shape.CALLED_WITH_SPLIT ? called.split(r.body().tokenize(";")) : called,
                    shape.name().startsWith("CALLED") ? this::work : notice -> notice.log("A notice"));
        }

        private void addClauses(RouteBuilder r, RouteDefinition route) {
            switch (handler) {
                case NARROW -> route.onException(NumberFormatException.class).handled(true);
                case HANDLED -> route.onException(Exception.class).handled(true);
                case HANDLED_WITH_ROLLBACK_MARK ->
                    route.onException(Exception.class).handled(true).markRollbackOnly();
                case DEAD_LETTERS, DEAD_LETTERS_BUT_OURS ->
                    route.errorHandler(r.deadLetterChannel("log:dead?level=OFF"));
                case CATCH, CATCH_BUT_OURS -> {}
            }
            if (handler == Handler.DEAD_LETTERS_BUT_OURS) {
                route.onException(RedlockException.class, LeadershipLostException.class)
                        .handled(false)
                        .log("It comes again");
            }
        }

        private void guard(ProcessorDefinition<?> block, Consumer<ProcessorDefinition<?>> steps) {
            if (!handler.name().startsWith("CATCH")) {
                steps.accept(block);
                return;
            }
            TryDefinition attempt = block.doTry();
            steps.accept(attempt);
            if (handler == Handler.CATCH_BUT_OURS) {
                attempt.doCatch(RedlockException.class, LeadershipLostException.class)
                        .rollback();
            }
            attempt.doCatch(Exception.class).log("Failed");
        }

        /** A stopped route can no longer send, so the second step shows what a plain processor would hide. */
        private void work(ProcessorDefinition<?> block) {
            String held = moment == Moment.FIRST_LINE ? "1" : "2";
            block.process(line -> holdIf(line.getMessage().getBody(String.class).contains(held), line))
                    .to("bean:" + id);
        }

        private void holdIf(boolean isDue, Exchange exchange) {
            if (isDue && !isHeld) {
                tick = exchange.getProperty(RedlockConstants.LEASE, Lease.class);
                isHeld = true;
                hang();
            }
        }

        private void watchEnd(Exchange exchange) {
            exchange.getExchangeExtension().addOnCompletion(new SynchronizationAdapter() {
                @Override
                public void onDone(Exchange ended) {
                    hasEnded = true;
                }

                @Override
                public int getOrder() {
                    return LOWEST; // after the file's own completion
                }
            });
        }

        boolean hasLostLease() {
            Lease lease = tick;
            return lease != null ? !lease.isValid() : MasterRouteShutdown.delegateOf(a.context.getRoute(id)) == null;
        }

        boolean hasLostFile() {
            return !String.join(";", stored).equals("1;2")
                    && Files.notExists(folder.resolve(id).resolve("lines"));
        }
    }
}
