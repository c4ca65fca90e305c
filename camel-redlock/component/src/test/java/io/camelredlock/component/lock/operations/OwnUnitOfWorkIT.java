// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.OneLockContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.ProcessorDefinition;
import org.apache.camel.model.ResequenceDefinition;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An item does not wait for a lock that one of its own attempts or parts has taken, nor work beside that one. */
@Tag("camel-contract")
final class OwnUnitOfWorkIT extends OneLockContext {

    private static final String LOCK = "redlock:orders?timeout=10s";
    private static final String BOOK = "direct:book";
    private static final String FAIL = "direct:fail";

    private final AtomicBoolean hasEntered = new AtomicBoolean();

    @ParameterizedTest
    @CsvSource({
        "failover, 1",
        "parallel parts, 4",
        "nested parts, 4",
        "nested parallel parts, 4",
        "recipients, 2",
        "topic, 2",
        "copies, 2",
        "copies side by side, 2"
    })
    void theCopiesOfOneItemEnterOneAfterTheOther(String shape, int bookings) throws Exception {
        startRoutes(r -> {
            addBooking(r);
            addShape(r, r.from("direct:start").setBody(r.constant(List.of(List.of(1, 2), List.of(3, 4)))), shape);
        });

        assertThat(locks.send("direct:start").getException()).isNull();

        assertThatBookingsFollowEachOther(bookings);
    }

    private void addShape(RouteBuilder r, RouteDefinition route, String shape) {
        switch (shape) {
            case "failover" -> route.loadBalance().failover().to(FAIL, BOOK);
            case "parallel parts" ->
                route.split(r.constant("1,2,3,4"))
                        .shareUnitOfWork()
                        .parallelProcessing()
                        .to(BOOK);
            // They call no route, because Camel's inner split fails if a part beside it is in another route.
            case "nested parts", "nested parallel parts" ->
                book(route.split(r.body())
                        .shareUnitOfWork()
                        .parallelProcessing(shape.contains("parallel"))
                        .split(r.body())
                        .shareUnitOfWork());
            case "recipients" ->
                route.recipientList(r.constant(BOOK + "," + BOOK)).shareUnitOfWork();
            case "topic" -> route.loadBalance().topic().to(BOOK, BOOK);
            case "copies" ->
                route.process(
                        item -> Stream.of(1, 2).forEach(any -> bookCopyOf(item).join()));
            default ->
                route.process(
                        item -> List.of(bookCopyOf(item), bookCopyOf(item)).forEach(CompletableFuture::join));
        }
    }

    private CompletableFuture<Exchange> bookCopyOf(Exchange item) {
        return locks.template().asyncSend(BOOK, item.copy());
    }

    /** The split has given up on the part, which still has the lock. */
    @Test
    void theWholeWaitsForAPartThatStillWorks() throws Exception {
        startRoutes(r -> {
            addBooking(r);
            r.from("direct:start")
                    .split(r.constant("1"))
                    .shareUnitOfWork()
                    .parallelProcessing()
                    .timeout(200)
                    .to(LOCK)
                    .process(locks.journal.step("in"))
                    .process(any -> workMayEnd.await())
                    .process(locks.journal.step("out"))
                    .end()
                    .process(any -> await().until(() -> locks.journal.has("in")))
                    .to(BOOK);
        });
        CompletableFuture<Exchange> item = locks.sendAsync("direct:start");
        await().until(() -> locks.component().redlock().waiters() > 0 && locks.journal.has("in"));
        await().during(Duration.ofMillis(600))
                .until(() -> locks.journal.entries().size() == 1);

        workMayEnd.countDown();

        assertThat(item.get().getException()).isNull();
        assertThatBookingsFollowEachOther(2);
    }

    /** Such a lock does not last until the item ends, and its work goes on after the part that has taken it. */
    @Test
    void aPartWaitsForTheReleaseOfAManualLockOfAnother() throws Exception {
        startRoutes(r -> {
            r.from("direct:start")
                    .split(r.constant("1,2,3"))
                    .shareUnitOfWork()
                    .parallelProcessing()
                    .to(LOCK + "&scope=manual")
                    .wireTap("direct:work");
            r.from("direct:work")
                    .process(locks.journal.step("in"))
                    .delay(500)
                    .syncDelayed()
                    .process(locks.journal.step("out"))
                    .to("redlock:orders?operation=release");
        });

        assertThat(locks.send("direct:start").getException()).isNull();

        await().until(() -> locks.journal.count("out") == 3);
        assertThatBookingsFollowEachOther(3);
    }

    @Test
    void theNextAttemptEntersTheManualLockOfAFailedOne() throws Exception {
        startRoutes(r -> {
            r.from("direct:start").loadBalance().failover().to(FAIL, BOOK);
            r.from(FAIL)
                    .errorHandler(r.noErrorHandler())
                    .to(LOCK + "&scope=manual")
                    .throwException(new IOException("on purpose"));
            r.from(BOOK).to(LOCK + "&scope=manual");
        });

        assertThat(locks.send("direct:start").getException()).isNull();
    }

    /** A policy leaves no lock to the item, so its wait is no deadlock, and a time-out would cost the message. */
    @Test
    @Tag("slow")
    @Tag("lengthy")
    void thePoliciesOfParallelPartsOutwaitEachOther() throws Exception {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource("orders");
        startRoutes(r -> {
            r.onException(Exception.class).process(locks.journal.step("refused"));
            r.from("seda:orders")
                    .split(r.body())
                    .shareUnitOfWork()
                    .parallelProcessing()
                    .policy(policy)
                    .process(locks.journal.step("in"))
                    .process(any -> workMayEnd.await())
                    .process(locks.journal.step("out"));
        });
        locks.template().sendBody("seda:orders", List.of(1, 2));
        await().until(() -> locks.component().redlock().waiters() > 0 && locks.journal.has("in"));
        Duration timeout = locks.component().redlock().options().timeout();
        await().during(timeout.plusSeconds(3)).until(() -> locks.journal.has("in"));

        workMayEnd.countDown();

        await().until(() -> locks.journal.count("out") == 2 || locks.journal.has("refused"));
        assertThatBookingsFollowEachOther(2);
    }

    /** No lease has both names. A delivery would only meet the same lock again, and so would a longer wait. */
    @Test
    @Tag("slow")
    @Tag("lengthy")
    void aStepThatCannotEnterTimesOutIntoItsHandler(@TempDir Path inbox) throws Exception {
        Files.createFile(inbox.resolve("order"));
        startRoutes(r -> {
            r.errorHandler(r.deadLetterChannel("direct:dead"));
            r.from("direct:dead").process(locks.journal.step("stored"));
            for (String source : List.of("seda:orders", "file:" + inbox)) {
                String name = source.substring(0, 4);
                r.from(source)
                        .recipientList(r.constant("direct:one-" + name + ",direct:both-" + name))
                        .shareUnitOfWork();
                r.from("direct:one-" + name).to("redlock:" + name).process(locks.journal.step("booked"));
                r.from("direct:both-" + name).to("redlock:" + name + ",other-" + name + "?separator=,");
            }
        });

        locks.template().sendBody("seda:orders", "order");

        await().until(() -> locks.journal.count("stored") == 2 || locks.journal.count("booked") > 2);
        assertThat(locks.journal.entries()).containsExactly("booked", "booked", "stored", "stored");
    }

    /** Message 1 waits on the only thread of the resequencer, which message 2 needs to finish and release. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWaiterFreesABatchResequencerThatItsHolderNeeds(boolean holderComesLate) throws Exception {
        startRoutes(r -> {
            addBooking(r);
            addHolderBeforeResequencer(r, holderComesLate).batch().timeout(300).to(BOOK);
        });

        locks.template().sendBody("seda:second", 2L);

        await().until(() -> locks.journal.count("out") == 2 || locks.journal.has("refused"));
        assertThatBookingsFollowEachOther(2);
    }

    /** This resequencer waits for each exchange, on whichever thread that goes on. */
    @Test
    @Tag("slow")
    @Tag("lengthy")
    void aWaiterTimesOutInAStreamResequencerThatItsHolderNeeds() throws Exception {
        startRoutes(r -> {
            addBooking(r);
            addHolderBeforeResequencer(r, true).stream().timeout(300).to("redlock:orders", BOOK);
        });

        locks.template().sendBody("seda:second", 2L);

        await().untilAsserted(() -> assertThat(locks.journal.entries()).containsExactly("refused", "in", "out"));
    }

    private ResequenceDefinition addHolderBeforeResequencer(RouteBuilder r, boolean holderComesLate) {
        r.from("seda:second")
                .to(LOCK)
                .process(any -> locks.template().sendBody("seda:first", 1L))
                .process(any -> await().until(() ->
                        holderComesLate ? locks.component().redlock().waiters() > 0 : hasEntered.get()))
                .to("direct:sort");
        r.from("seda:first").to("direct:sort").process(any -> hasEntered.set(true));
        return r.from("direct:sort").resequence(r.body());
    }

    private void addBooking(RouteBuilder r) {
        r.onException(LockNotAcquiredException.class).process(locks.journal.step("refused"));
        book(r.from(BOOK));
        r.from(FAIL).errorHandler(r.noErrorHandler()).to(LOCK).throwException(new IOException("on purpose"));
    }

    private void book(ProcessorDefinition<?> steps) {
        steps.to(LOCK)
                .process(locks.journal.step("in"))
                .delay(100)
                .syncDelayed()
                .process(locks.journal.step("out"));
    }

    private void assertThatBookingsFollowEachOther(int bookings) {
        assertThat(String.join(" ", locks.journal.entries()))
                .isEqualTo(String.join(" ", Collections.nCopies(bookings, "in out")));
        locks.awaitFree("orders");
    }
}
