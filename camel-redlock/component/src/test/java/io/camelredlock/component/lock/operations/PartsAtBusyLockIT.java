// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.OneLockContext;
import io.camelredlock.core.Lease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePattern;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.ProcessorDefinition;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A part of a queued message outwaits a busy lock, unless its unit of work keeps another one. Only the default timeout
 * is outwaited, so each test lasts that long, and runs all its shapes at once.
 */
@Tag("camel-contract")
@Tag("slow")
@Tag("lengthy")
final class PartsAtBusyLockIT extends OneLockContext {

    private static final String NAME = "name";
    private static final String STEP = "direct:step";
    private static final String POLICY = "direct:policy";
    private static final String FIRST = "direct:first";

    @Test
    void aPartOutwaitsABusyLockIfItsUnitKeepsNoOther() throws Exception {
        List<String> names = Stream.of(
                        "recipients", "multicast", "split", "parallel", "enrich", "beside", "sent", "parent")
                .flatMap(shape -> Stream.of(shape + "-step", shape + "-policy"))
                .toList();
        startRoutes(r -> {
            addLocking(r);
            for (String locking : List.of(STEP, POLICY)) { // Camel makes the copy of an enrich InOut.
                r.from(locking + "-one-way").to(ExchangePattern.InOnly, locking);
            }
            r.from("direct:sent").to("redlock:sent?lockName=sent-${header.name}", "seda:notes");
            r.from("direct:lookUp").to("redlock:lookUp?lockName=look-up-${header.name}");
            r.from("direct:block").policy(policy("block-${header.name}")).process(any -> workMayEnd.await());
            names.forEach(name -> addShape(r, name).process(locks.journal.step(name)));
        });
        List<Lease> busy = new ArrayList<>();
        for (String name : names) {
            busy.add(locks.keptByOther(name));
            locks.template().sendBodyAndHeader("seda:" + name, List.of(1, 2), NAME, name);
        }
        outlastTimeout();
        locks.awaitFree("sent-sent-step");

        busy.forEach(Lease::release);
        workMayEnd.countDown();

        await().until(() -> locks.journal.entries().size() >= names.size());
        assertThat(locks.journal.entries()).containsExactlyInAnyOrderElementsOf(names);
    }

    private ProcessorDefinition<?> addShape(RouteBuilder r, String name) {
        RouteDefinition route = r.from("seda:" + name);
        String locking = name.endsWith("step") ? STEP : POLICY;
        switch (name.substring(0, name.indexOf('-'))) {
            case "recipients" ->
                route.recipientList(r.constant("log:before," + locking)).shareUnitOfWork();
            case "multicast" ->
                route.multicast().shareUnitOfWork().to("log:before", locking).end();
            case "split" -> route.split(r.body()).shareUnitOfWork().to(locking).end();
            case "parallel" ->
                route.split(r.body())
                        .shareUnitOfWork()
                        .parallelProcessing()
                        .to(locking)
                        .end();
            case "enrich" ->
                route.enrich().constant(locking + "-one-way").shareUnitOfWork().end();
            case "sent" -> sideBySide(route, "direct:sent", locking); // A finished part leaves its lock to the queue.
            case "parent" -> // The copy has ended, and leaves its lock to the unit of work.
                route.enrich("direct:lookUp", (original, _) -> original, false, true)
                        .to(locking);
            default -> sideBySide(route, "direct:block", locking); // The lock of a block ends without the waiter.
        }
        return route;
    }

    @Test
    void aPartOutwaitsAnotherThatWorksUnderTheSameLock() throws Exception {
        startRoutes(r -> {
            addLocking(r);
            r.from("direct:work").to(STEP).process(any -> workMayEnd.await());
            r.from("direct:late")
                    .process(any -> await().until(() -> locks.isHeld("orders")))
                    .to(STEP);
            sideBySide(r.from("seda:orders"), "direct:work", "direct:late").process(locks.journal.step("done"));
        });
        locks.template().sendBodyAndHeader("seda:orders", "order", NAME, "orders");
        outlastTimeout();

        workMayEnd.countDown();

        await().untilAsserted(() -> assertThat(locks.journal.entries()).containsExactly("done"));
    }

    /** Each holder of the busy lock might wait for the kept one. The parallel parts take that only during the wait. */
    @Test
    void aPartTimesOutOnceItsUnitKeepsAnotherLock() throws Exception {
        List<String> names = List.of("step", "policy", "recipients");
        startRoutes(r -> {
            addLocking(r);
            r.from(FIRST).process(any -> workMayEnd.await()).to("redlock:kept?lockName=kept-${header.name}");
            sideBySide(r.from("seda:step"), FIRST, STEP);
            sideBySide(r.from("seda:policy"), FIRST, POLICY);
            r.from("seda:recipients")
                    .recipientList(r.constant(FIRST + "," + POLICY))
                    .shareUnitOfWork();
        });
        for (String name : names) {
            locks.keptByOther(name);
            locks.template().sendBodyAndHeader("seda:" + name, "order", NAME, name);
        }
        await().until(() -> locks.component().redlock().waiters() == 2);

        workMayEnd.countDown();

        await().untilAsserted(() -> assertThat(locks.journal.entries())
                .containsAll(names.stream().map(name -> "refused " + name).toList()));
        names.forEach(name -> locks.awaitFree("kept-" + name));
        await().until(() -> locks.component().redlock().waiters() == 0);
    }

    private void addLocking(RouteBuilder r) {
        r.onException(LockNotAcquiredException.class).process(this::noteRefusal);
        r.from("seda:notes").to("log:notes");
        r.from(STEP).to("redlock:busy?lockName=${header.name}");
        r.from(POLICY).policy(policy("${header.name}")).to("log:locked");
    }

    private void noteRefusal(Exchange refused) {
        locks.journal.write("refused " + refused.getMessage().getHeader(NAME));
    }

    private void outlastTimeout() {
        await().until(() -> locks.component().redlock().waiters() > 0);
        Duration timeout = locks.component().redlock().options().timeout();
        await().during(timeout.plusSeconds(4))
                .until(() -> locks.component().redlock().waiters() > 0);
    }

    private static ProcessorDefinition<?> sideBySide(RouteDefinition route, String one, String other) {
        return route.multicast()
                .shareUnitOfWork()
                .parallelProcessing()
                .to(one, other)
                .end();
    }

    private static RedlockPolicy policy(String name) {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource(name);
        return policy;
    }
}
