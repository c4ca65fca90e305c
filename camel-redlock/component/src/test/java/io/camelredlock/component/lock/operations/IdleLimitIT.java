// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.CamelRelease;
import io.camelredlock.component.fixture.OneLockContext;
import io.camelredlock.component.internal.support.options.CapturedLog;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Loss;
import io.camelredlock.core.integration.LeaseReport;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.seda.SedaEndpoint;
import org.apache.camel.support.SynchronizationAdapter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * By default, only time without running work counts towards {@code maxHold}. All shapes run at once, and with that
 * default cut from minutes to seconds.
 */
@Isolated
@Tag("slow")
@Tag("camel-contract")
final class IdleLimitIT extends OneLockContext {

    private static final long LIMIT_MILLIS = 4_000;
    private static final List<String> WORKING = List.of(
            "step",
            "permit",
            "policy",
            "key",
            "queued",
            "backlog",
            "sender",
            "redelivered",
            "manual-at-work",
            "kept",
            "delayed",
            "delayed-part",
            "redelivered-later",
            "two-consumers",
            "next-recipient",
            "strategy",
            "clean-up");
    private static final List<String> ENDING = List.of(
            "waiting",
            "stopped-reader",
            "resequenced",
            "manual",
            "chosen",
            "pool-discards",
            "pool-discards-part",
            "removed-delay",
            "removed-split",
            "broken-handler");

    /** These end at the limit too, but Camel 4.24 runs their completions, or gives them back to the sender. */
    private static final List<String> DISCARDED = List.of("discarded", "discarded-key", "purged");

    private static final List<String> IN_STEP = List.of(
            "delayed",
            "delayed-part",
            "redelivered-later",
            "two-consumers",
            "pool-discards",
            "pool-discards-part",
            "removed-delay",
            "removed-split",
            "broken-handler");
    private static final long HOUR_MILLIS = 3_600_000;

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    private final Map<String, Lease> leases = new ConcurrentHashMap<>();
    private final Processor work = exchange -> workMayEnd.await();

    private final ExecutorService discarding = new ThreadPoolExecutor(
            0, 1, 0, TimeUnit.SECONDS, new SynchronousQueue<>(), new ThreadPoolExecutor.DiscardPolicy());

    @Test
    void aLeaseLastsAsLongAsItsWorkAndEndsWithoutAny(@TempDir Path inbox) throws Exception {
        locks.withShortTtl();
        locks.context.getShutdownStrategy().setTimeout(1); // Some exchanges never end.
        locks.context.getExecutorServiceManager().setShutdownAwaitTermination(100);
        Files.writeString(inbox.resolve("first.txt"), "1");
        locks.context.getRegistry().bind("keys", shortened(new RedlockIdempotentRepository("keys")));
        startRoutes(r -> {
            addWorking(r, inbox);
            addEnding(r);
            addWaitingInStep(r);
            addWorkingAfterFailure(r);
            addDroppedInStep(r);
        });
        begin();
        for (String route : List.of("removed-delay", "removed-split")) {
            await().until(() -> locks.isHeld(route));
            noteLeases();
            locks.context.getRouteController().stopRoute(route, 1, TimeUnit.SECONDS);
            locks.context.removeRoute(route);
        }

        await().untilAsserted(() -> {
            noteLeases();
            assertThat(endingAtLimit())
                    .filteredOn(name -> of(name).isEmpty() || of(name).get(0).isValid())
                    .isEmpty();
            assertThat(log.text().split("by exchange \\S+ of route 'step'", -1)).hasSizeGreaterThan(2);
        });

        assertThat(WORKING)
                .allSatisfy(
                        name -> assertThat(of(name)).as(name).singleElement().matches(Lease::isValid));
        assertThat(of("first.txt")).hasSize(2).allMatch(Lease::isValid);
        assertThat(DISCARDED).allSatisfy(name -> assertThat(of(name)).as(name).noneMatch(Lease::isValid));
        assertThat(endingAtLimit())
                .allSatisfy(name -> assertThat(of(name).get(0).loss().map(Loss::reason))
                        .as(name)
                        .hasValueSatisfying(reason -> assertThat(reason).isIn(reasonsOfEnd(name))));
    }

    private static List<String> endingAtLimit() {
        return CamelRelease.isAtLeast("4.24")
                ? ENDING
                : Stream.concat(ENDING.stream(), DISCARDED.stream()).toList();
    }

    /** Camel 4.24 completes the exchanges of a removed route, which may come before the limit. */
    private static List<Loss.Reason> reasonsOfEnd(String name) {
        return name.startsWith("removed-") && CamelRelease.isAtLeast("4.24")
                ? List.of(Loss.Reason.RELEASED, Loss.Reason.HELD_TOO_LONG)
                : List.of(Loss.Reason.HELD_TOO_LONG);
    }

    private void noteLeases() {
        locks.component().redlock().admin().leases().stream()
                .map(LeaseReport::lease)
                .forEach(lease -> leases.putIfAbsent(lease.resources().get(0), lease));
    }

    private List<Lease> of(String name) {
        return leases.values().stream()
                .filter(lease -> lease.resources().get(0).matches("(.*:)?" + name + "(#\\d|-\\d+)?"))
                .toList();
    }

    private void addWorking(RouteBuilder r, Path inbox) {
        RedlockPolicy policy = shortened(new RedlockPolicy());
        policy.setResource("policy");
        r.from("direct:step").routeId("step").to(lock("step")).process(work);
        r.from("direct:permit").to(lock("permit?permits=2")).process(work);
        r.from("direct:policy").policy(policy).process(work);
        r.from("direct:key")
                .idempotentConsumer(r.constant("key"))
                .idempotentRepository("keys")
                .process(work);
        r.from("direct:queued").to(lock("queued")).to("seda:work");
        r.from("direct:backlog").to(lock("backlog")).to("seda:work");
        r.from("seda:work").process(work);
        r.from("direct:sender").to(lock("sender")).to("seda:note").process(work);
        r.from("seda:note").log("noted");
        r.from("direct:redelivered")
                .errorHandler(r.defaultErrorHandler().maximumRedeliveries(-1).redeliveryDelay(200))
                .to(lock("redelivered"))
                .process(exchange -> {
                    if (workMayEnd.getCount() > 0) {
                        throw new IllegalStateException("not yet");
                    }
                });
        r.from("direct:manual-at-work").to(lock("manual-at-work?scope=manual")).process(work);
        r.from("direct:kept").to(lock("kept"));
        r.from("file:" + inbox + "?sortBy=file:name&readLock=idempotent&idempotentRepository=#keys"
                        + "&idempotentKey=${file:name}-${file:size}")
                .process(work);
    }

    private void addEnding(RouteBuilder r) {
        r.from("direct:waiting").to(lock("waiting")).to("seda:unread");
        r.from("direct:stopped-reader").to(lock("stopped-reader")).to("seda:stopped");
        r.from("seda:stopped").autoStartup(false).log("never");
        r.from("direct:purged").to(lock("purged")).to("seda:purged");
        r.from("seda:purged").process(work);
        r.from("direct:discarded").to(lock("discarded")).to("seda:full?size=1&discardWhenFull=true");
        r.from("direct:discarded-key")
                .idempotentConsumer(r.constant("discarded-key"))
                .idempotentRepository("keys")
                .to("seda:full?size=1&discardWhenFull=true");
        r.from("direct:resequenced").to(lock("resequenced")).to("direct:sort");
        r.from("direct:sort").resequence(r.constant(1)).timeout(2_000).log("sorted");
        r.from("direct:manual").to(lock("manual?scope=manual"));
        r.from("direct:chosen")
                .to("redlock:chosen?maxHold=" + LIMIT_MILLIS + "ms")
                .process(work);
    }

    private void addWaitingInStep(RouteBuilder r) {
        r.from("direct:delayed").to(lock("delayed")).delay(HOUR_MILLIS).log("late");
        r.from("direct:delayed-part")
                .to(lock("delayed-part"))
                .split(r.constant("1,2"))
                .parallelProcessing()
                .choice()
                .when(r.body().isEqualTo("1"))
                .to("direct:discard")
                .otherwise()
                .delay(HOUR_MILLIS)
                .log("late");
        r.from("direct:redelivered-later")
                .errorHandler(r.defaultErrorHandler()
                        .maximumRedeliveries(1)
                        .redeliveryDelay(HOUR_MILLIS)
                        .asyncDelayedRedelivery())
                .to(lock("redelivered-later"))
                .throwException(new IllegalStateException("not yet"));
        r.from("direct:two-consumers").to(lock("two-consumers")).to("seda:topic?multipleConsumers=true");
        r.from("seda:topic?multipleConsumers=true").process(work);
        r.from("seda:topic?multipleConsumers=true").log("noted");
    }

    /** No step shows this work, and the latest one has failed. */
    private void addWorkingAfterFailure(RouteBuilder r) {
        r.getContext().getRegistry().bind("work", work);
        r.from("direct:fails").throwException(new IllegalStateException("on purpose"));
        r.from("direct:next-recipient").to(lock("next-recipient")).recipientList(r.constant("direct:fails,bean:work"));
        r.from("direct:strategy")
                .to(lock("strategy"))
                .split(r.constant("1"), (all, part) -> {
                    awaitEndOfWork();
                    return part;
                })
                .parallelProcessing()
                .to("direct:fails");
        r.from("direct:clean-up")
                .to(lock("clean-up"))
                .process(exchange -> exchange.getExchangeExtension().addOnCompletion(new SynchronizationAdapter() {
                    @Override
                    public void onFailure(Exchange failed) {
                        awaitEndOfWork();
                    }
                }))
                .to("direct:fails");
    }

    private void awaitEndOfWork() {
        await().forever().until(() -> workMayEnd.getCount() == 0);
    }

    private void addDroppedInStep(RouteBuilder r) {
        r.from("direct:discard").threads().executorService(discarding).log("never");
        r.from("direct:pool-discards").to(lock("pool-discards")).to("direct:discard");
        r.from("direct:pool-discards-part")
                .to(lock("pool-discards-part"))
                .split(r.constant("1,2"))
                .to("direct:discard");
        r.from("direct:removed-delay")
                .routeId("removed-delay")
                .to(lock("removed-delay"))
                .delay(HOUR_MILLIS)
                .log("never");
        r.from("direct:removed-split")
                .routeId("removed-split")
                .to(lock("removed-split"))
                .split(r.constant(Collections.nCopies(40, "part")))
                .parallelProcessing()
                .process(work);
        r.from("direct:broken-handler")
                .onException(Exception.class)
                .onWhen(exchange -> {
                    throw new NoClassDefFoundError("on purpose");
                })
                .handled(true)
                .end()
                .to(lock("broken-handler"))
                .threads(1)
                .throwException(new IllegalStateException("on purpose"));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The leases show what has become of each exchange.
    private void begin() {
        locks.template().sendBody("seda:full?size=1&discardWhenFull=true", "fills the queue");
        discarding.submit(() -> workMayEnd.await(1, TimeUnit.HOURS));
        for (String route : IN_STEP) {
            Endpoint start = locks.context.getEndpoint("direct:" + route);
            locks.template().asyncSend(start, start.createExchange());
        }
        locks.template().sendBody("direct:sort", "makes the next one a duplicate");
        for (String route : List.of("resequenced", "waiting", "discarded", "discarded-key", "manual", "queued")) {
            locks.template().sendBody("direct:" + route, "");
        }
        locks.template().sendBody("direct:backlog", "");
        locks.template().sendBody("direct:stopped-reader", "");
        purgeBehindBusyReader();
        for (String route : List.of(
                "step",
                "permit",
                "policy",
                "key",
                "sender",
                "redelivered",
                "manual-at-work",
                "chosen",
                "next-recipient",
                "strategy",
                "clean-up")) {
            new Thread(() -> locks.template().send("direct:" + route, exchange -> {})).start();
        }
        new Thread(() -> new TransactionTemplate(
                                new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")))
                        .executeWithoutResult(transaction -> {
                            locks.send("direct:kept");
                            awaitEndOfWork();
                        }))
                .start();
    }

    private void purgeBehindBusyReader() {
        SedaEndpoint queue = locks.context.getEndpoint("seda:purged", SedaEndpoint.class);
        locks.template().sendBody(queue, "keeps the reader busy");
        await().until(() -> queue.getCurrentQueueSize() == 0);
        locks.template().sendBody("direct:purged", "");
        queue.purgeQueue();
        locks.template().sendBody(queue, "waits in its place");
    }

    private Endpoint lock(String uri) {
        return shortened(locks.context.getEndpoint("redlock:" + uri));
    }

    /** The setter would choose a limit, towards which all time counts. */
    private static <T> T shortened(T settings) {
        try {
            Field maxHold = settings.getClass().getDeclaredField("maxHold");
            maxHold.setAccessible(true);
            maxHold.setLong(settings, LIMIT_MILLIS);
            return settings;
        } catch (ReflectiveOperationException renamed) {
            throw new IllegalStateException(renamed);
        }
    }
}
