// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.claims;

import static io.camelredlock.component.claims.Rivals.LOCK;
import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.Redlock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.camel.AggregationStrategy;
import org.apache.camel.ErrorHandlerFactory;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.support.SynchronizationAdapter;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Who passes the claim of a lost lock, and when. Rivals have been waiting since before the outage. */
@Tag("slow")
@Tag("camel-contract")
final class HeirsIT extends RivalsFixture {

    @RegisterExtension
    static final JmsBroker BROKER = new JmsBroker();

    /** The header {@code who} of these shapes is "retry", which their second run writes down. */
    private static final List<String> HEIRS = List.of(
            "redelivery",
            "catch",
            "catch-in-policy",
            "dead-letter",
            "dead-letter-queue",
            "on-exception",
            "before-consumer",
            "new-exchange",
            "java",
            "ignored",
            "part",
            "shared-parts",
            "queued",
            "permit",
            "kept",
            "kept-java",
            "failover",
            "failover-permit",
            "queue-request",
            "pool-request",
            "synchronization",
            "prepare",
            "strategy",
            "handover",
            "default-timeout");

    private static final List<String> PERMITS = List.of("permit", "failover-permit");

    /** These ask when their claim ends anyway, so a rival may come first. */
    private static final List<String> RETURNING =
            List.of("completion", "called-completion", "policy-redelivery", "jms", "sender");

    private static final List<String> BESIDE_OTHER_WORK = List.of(
            "sibling",
            "parent",
            "stranger",
            "call",
            "receiver",
            "sender",
            "tap",
            "key",
            "sent-key",
            "handler",
            "shared");

    private final Rivals.Gate partMayFail = new Rivals.Gate();
    private final Rivals.Gate handlerMayEnd = new Rivals.Gate();

    @AfterEach
    void openGates() {
        partMayFail.open();
        handlerMayEnd.open();
    }

    @Test
    void nobodyWaitsForTheirOwnClaim() throws Exception {
        members.a.context.addComponent("jms", BROKER.transacted());
        members.start(r -> {
            addShared(r);
            addHandlers(r);
            addLaterHandlers(r);
            addCallers(r);
            addPermits(r);
            addUntiedRetries(r);
            addCodeBetweenSteps(r);
            addReturning(r);
        });
        members.begin(HEIRS);
        members.begin(RETURNING);
        PERMITS.forEach(name -> members.send(members.a, "direct:other-permit", name, "nobody"));
        await().until(() -> members.journal("other permit").count("begins") == PERMITS.size());
        Map<String, String> ownSteps = new HashMap<>(Map.of("default-timeout", "direct:patient"));
        PERMITS.forEach(name -> ownSteps.put(name, "direct:permitted"));
        HEIRS.forEach(name -> members.compete(ownSteps.getOrDefault(name, "direct:enter"), name));
        RETURNING.forEach(name -> members.compete("direct:enter", name));

        members.restartRedis();
        members.workMayEnd.open();

        members.awaitRivals();
        await().until(() ->
                RETURNING.stream().allMatch(name -> members.journal(name).has("retry")));
        SoftAssertions.assertSoftly(softly -> {
            HEIRS.forEach(name -> softly.assertThat(members.journal(name).entries())
                    .as(name)
                    .containsExactly("begins", "ends", "retry", "rival", "rival"));
            RETURNING.forEach(name -> softly.assertThat(members.journal(name).entries())
                    .as(name)
                    .startsWith("begins", "ends")
                    .hasSize(5));
        });
        handlerMayEnd.open();
        members.awaitNothingHeld();
    }

    private void addShared(RouteBuilder r) {
        r.from("direct:work")
                .errorHandler(r.noErrorHandler())
                .process(members.work())
                .log("The loss stops it here");
        r.from("direct:locked").errorHandler(r.noErrorHandler()).to(LOCK).to("direct:work");
        r.from("direct:lock").to(LOCK);
    }

    private void addHandlers(RouteBuilder r) {
        r.from("direct:redelivery").errorHandler(retrying(r)).to("direct:attempt");
        r.from("direct:attempt")
                .errorHandler(r.noErrorHandler())
                .to(LOCK + "&onLost=ignore")
                .to("direct:work")
                .filter(exchange -> !members.journal(exchange).has("retry"))
                .throwException(new IllegalStateException("try again"));
        r.from("direct:catch")
                .doTry()
                .to("direct:locked")
                .doCatch(LeaseLostException.class)
                .to("direct:enter");
        r.from("direct:catch-in-policy")
                .policy(Rivals.policy())
                .doTry()
                .to("direct:work")
                .doCatch(LeaseLostException.class)
                .to("direct:enter");
        r.from("direct:dead-letter")
                .errorHandler(r.deadLetterChannel("direct:enter"))
                .to("direct:locked");
        r.from("direct:dead-letter-queue")
                .errorHandler(r.deadLetterChannel("seda:dead"))
                .to("direct:locked");
        r.from("seda:dead").to("direct:enter");
    }

    private void addLaterHandlers(RouteBuilder r) {
        r.from("direct:on-exception")
                .onException(LeaseLostException.class)
                .handled(true)
                .to("direct:enter")
                .end()
                .to("direct:locked");
        r.from("direct:before-consumer")
                .onCompletion()
                .modeBeforeConsumer()
                .to("direct:enter")
                .end()
                .to("direct:locked");
        r.from("direct:called-completion").to(LOCK).to("direct:completing");
        r.from("direct:completing").onCompletion().to("direct:enter").end().to("direct:work");
        r.from("direct:queued").to(LOCK).to("seda:catch");
        r.from("seda:catch")
                .doTry()
                .to("direct:work")
                .doCatch(LeaseLostException.class)
                .to("direct:enter");
        r.from("direct:patient").to("redlock:default-timeout").process(members.work());
        r.from("direct:default-timeout")
                .doTry()
                .to("direct:patient")
                .log("The loss stops it here")
                .doCatch(LeaseLostException.class)
                .to("direct:patient");
    }

    private static ErrorHandlerFactory retrying(RouteBuilder r) {
        return r.defaultErrorHandler().maximumRedeliveries(1).redeliveryDelay(1);
    }

    private void addCallers(RouteBuilder r) {
        r.from("direct:new-exchange")
                .doTry()
                .to("direct:locked")
                .doCatch(LeaseLostException.class)
                .process(exchange -> sendAnew("direct:enter", exchange));
        r.from("direct:java").to(LOCK).process(exchange -> {
            members.work().process(exchange);
            use("retry").process(exchange);
        });
        r.from("direct:ignored").to(LOCK + "&onLost=ignore").to("direct:work").to("direct:enter");
        r.from("direct:part").to(LOCK).multicast().to("direct:catching-part");
        r.from("direct:catching-part")
                .doTry()
                .to("direct:work")
                .doCatch(LeaseLostException.class)
                .to("direct:enter");
        r.from("direct:shared-parts")
                .doTry()
                .to("direct:sharing")
                .doCatch(Exception.class)
                .to("direct:enter");
        r.from("direct:sharing")
                .errorHandler(r.noErrorHandler())
                .multicast()
                .parallelProcessing()
                .shareUnitOfWork()
                .to("direct:locked");
        r.from("direct:kept").process(inTransaction(exchange -> sendAnew("direct:enter", exchange)));
        r.from("direct:kept-java").process(inTransaction(use("retry")));
    }

    private void addPermits(RouteBuilder r) {
        r.from("direct:permitted")
                .errorHandler(r.noErrorHandler())
                .to(LOCK + "&permits=2")
                .to("direct:work");
        r.from("direct:permit")
                .doTry()
                .to("direct:permitted")
                .doCatch(LeaseLostException.class)
                .to("direct:permitted");
        r.from("direct:other-permit").to(LOCK + "&permits=2").process(exchange -> {
            members.journal("other permit").write("begins");
            handlerMayEnd.pass();
        });
    }

    private void addUntiedRetries(RouteBuilder r) {
        r.from("direct:failover").loadBalance().failover().to("direct:locked", "direct:enter");
        r.from("direct:failover-permit")
                .loadBalance()
                .failover(1, false, true)
                .to("direct:permitted", "direct:permitted");
        r.from("direct:queue-request")
                .onException(LeaseLostException.class)
                .handled(true)
                .process(exchange -> members.a.template().requestBodyAndHeaders("seda:enter", "", retry(exchange)))
                .end()
                .to("direct:locked");
        r.from("seda:enter").to("direct:enter");
        r.from("direct:pool-request")
                .doTry()
                .to("direct:locked")
                .doCatch(LeaseLostException.class)
                .to("direct:ask-pool");
        r.from("direct:ask-pool")
                .process(exchange -> members.a
                        .template()
                        .asyncRequestBodyAndHeaders("direct:enter", "", retry(exchange))
                        .get());
        r.from("direct:handover")
                .doTry()
                .to("direct:locked")
                .doCatch(LeaseLostException.class)
                .to(LOCK)
                .to("redlock:handover?operation=handover")
                .process(exchange -> members.a
                        .template()
                        .asyncRequestBodyAndHeaders(
                                "direct:adopt", "", exchange.getMessage().getHeaders())
                        .get());
        r.from("direct:adopt")
                .to("redlock:handover?operation=adoptOrAcquire")
                .filter(r.header(RedlockConstants.ADOPTED))
                .process(members.work());
    }

    private void addCodeBetweenSteps(RouteBuilder r) {
        r.from("direct:synchronization")
                .to(LOCK)
                .process(exchange -> exchange.getExchangeExtension().addOnCompletion(new SynchronizationAdapter() {
                    @Override
                    public void onFailure(Exchange failed) {
                        sendAnew("direct:enter", failed);
                    }
                }))
                .to("direct:work");
        r.from("direct:prepare")
                .errorHandler(r.deadLetterChannel("log:dead").onPrepareFailure(use("retry")))
                .to("direct:locked");
        AggregationStrategy locking = (earlier, part) -> {
            assertThatCode(() -> use("retry").process(part)).doesNotThrowAnyException();
            return part;
        };
        r.from("direct:strategy").to(LOCK).split(r.constant("one"), locking).process(members.work());
    }

    private void addReturning(RouteBuilder r) {
        r.from("direct:completion").onCompletion().to("direct:enter").end().to("direct:locked");
        r.from("direct:policy-redelivery")
                .doTry()
                .to("direct:block")
                .doCatch(Exception.class)
                .to("direct:block");
        r.from("direct:block")
                .errorHandler(r.noErrorHandler())
                .policy(Rivals.policy())
                .to("direct:work");
        r.from("direct:sender")
                .to(LOCK + "&onLost=ignore")
                .to("seda:note")
                .to("direct:work")
                .to("direct:enter");
        r.from("seda:note").log("noted");
        if (r.getContext().equals(members.a.context)) {
            r.from("direct:jms").to("jms:orders");
            r.from("jms:orders").to("direct:locked");
        }
    }

    private void sendAnew(String uri, Exchange exchange) {
        members.a.template().sendBodyAndHeaders(uri, "", retry(exchange));
    }

    private static Map<String, Object> retry(Exchange exchange) {
        return Map.of("name", name(exchange), "who", "retry");
    }

    private Processor use(String entry) {
        return exchange -> {
            Redlock engine = exchange.getContext()
                    .getComponent("redlock", RedlockComponent.class)
                    .redlock();
            engine.use(engine.request(name(exchange)).timeout(PATIENCE), (lease, signal) -> {
                members.journal(exchange).write(entry);
                return true;
            });
        };
    }

    private static String name(Exchange exchange) {
        return exchange.getMessage().getHeader("name", String.class);
    }

    /** A transaction keeps the lock of an exchange that has ended, works, and then runs the step. */
    private Processor inTransaction(Processor afterLoss) {
        return exchange -> members.transaction.executeWithoutResult(status -> {
            try {
                sendAnew("direct:lock", exchange);
                members.work().process(exchange);
                afterLoss.process(exchange);
            } catch (Exception failure) {
                throw new IllegalStateException(failure);
            }
        });
    }

    @Test
    void anHeirWaitsForTheOtherWorkUnderItsLostLock() throws Exception {
        members.start(r -> {
            addShared(r);
            addFailingParts(r);
            addParallelWork(r);
            addUntiedWaiters(r);
            addKeys(r);
        });
        members.begin(BESIDE_OTHER_WORK);
        await().until(() -> members.journal("parts").count("waits") == BESIDE_OTHER_WORK.size());

        members.restartRedis();
        partMayFail.open();
        await().until(() -> members.journal("stranger").has("caught"));
        members.send(members.a, "direct:enter", "stranger", "retry");
        await().until(() -> members.journal("sent-key").has("caught"));
        members.send(members.a, "direct:keyed", "sent-key", "retry");
        members.outlastTakeoverWait();
        members.workMayEnd.open();

        BESIDE_OTHER_WORK.forEach(
                name -> await().alias(name).until(() -> members.journal(name).has("retry")));
        SoftAssertions.assertSoftly(softly -> BESIDE_OTHER_WORK.forEach(
                name -> softly.assertThat(members.journal(name).entries())
                        .as(name)
                        .filteredOn(entry -> !entry.equals("caught"))
                        .containsExactly("begins", "ends", "retry")));
        members.awaitNothingHeld();
    }

    private void waitForLoss() {
        members.journal("parts").write("waits");
        partMayFail.pass();
    }

    private void addFailingParts(RouteBuilder r) {
        r.from("direct:fails")
                .errorHandler(r.noErrorHandler())
                .process(exchange -> waitForLoss())
                .log("The loss stops it here");
        r.from("direct:retries")
                .doTry()
                .to("direct:fails")
                .doCatch(Exception.class)
                .to("direct:enter");
        r.from("direct:catches")
                .doTry()
                .to("direct:fails")
                .doCatch(Exception.class)
                .process(members.note("caught"));
        r.from("direct:parts")
                .errorHandler(r.noErrorHandler())
                .multicast()
                .parallelProcessing()
                .stopOnException()
                .to("direct:work", "direct:fails");
    }

    private void addParallelWork(RouteBuilder r) {
        r.from("direct:sibling").to(LOCK).multicast().parallelProcessing().to("direct:work", "direct:retries");
        r.from("direct:parent")
                .to(LOCK)
                .doTry()
                .to("direct:parts")
                .doCatch(Exception.class)
                .to("direct:enter");
        r.from("direct:stranger").to(LOCK).multicast().parallelProcessing().to("direct:work", "direct:catches");
        r.from("direct:call").to(LOCK).multicast().parallelProcessing().to("direct:first-call", "direct:second-call");
        r.from("direct:first-call").process(exchange -> {
            Redlock engine = members.a.component().redlock();
            engine.use(engine.request("call"), (lease, signal) -> {
                members.work().process(exchange);
                return true;
            });
        });
        r.from("direct:second-call").process(exchange -> {
            waitForLoss();
            use("retry").process(exchange);
        });
        r.from("direct:receiver").to(LOCK).to("seda:retries").to("direct:work");
        r.from("seda:retries").to("direct:retries");
        r.from("direct:sender").to(LOCK).to("seda:work").to("direct:retries");
        r.from("seda:work").to("direct:work");
        r.from("direct:tap").to(LOCK).wireTap("direct:retries").to("direct:work");
    }

    private void addUntiedWaiters(RouteBuilder r) {
        r.from("direct:handler")
                .to(LOCK)
                .doTry()
                .to("direct:parts")
                .doCatch(Exception.class)
                .process(exchange ->
                        members.a.template().requestBodyAndHeaders("seda:enter?timeout=0", "", retry(exchange)));
        r.from("seda:enter").to("direct:enter");
        r.from("direct:shared")
                .multicast()
                .parallelProcessing()
                .shareUnitOfWork()
                .to("direct:first", "direct:second");
        r.from("direct:first")
                .doTry()
                .to("direct:locked")
                .doCatch(LeaseLostException.class)
                .log("caught");
        r.from("direct:second")
                .process(exchange ->
                        await().until(() -> members.journal("shared").has("begins")))
                .process(exchange -> members.journal("parts").write("waits"))
                .to("direct:enter");
    }

    private void addKeys(RouteBuilder r) {
        r.from("direct:key")
                .doTry()
                .to("direct:keyed-parts")
                .doCatch(Exception.class)
                .to("direct:keyed");
        r.from("direct:keyed-parts")
                .errorHandler(r.noErrorHandler())
                .idempotentConsumer(r.header("name"))
                .idempotentRepository("keys")
                .to("direct:parts");
        r.from("direct:sent-key")
                .idempotentConsumer(r.header("name"))
                .idempotentRepository("keys")
                .to("seda:catches")
                .to("direct:work");
        r.from("seda:catches").to("direct:catches").process(exchange -> members.workMayEnd.pass());
        r.from("direct:keyed")
                .idempotentConsumer(r.header("name"))
                .idempotentRepository("keys")
                .to("direct:work");
    }

    @Test
    void whileTheLossIsHandledOnlyAnItemThatHasComeAgainPasses() throws Exception {
        Semaphore handlerWorks = new Semaphore(0);
        members.start(r -> {
            addShared(r);
            addSlowHandlers(r, handlerWorks);
        });
        members.begin(List.of("order", "item", "gone-on"));
        members.restartRedis();
        members.workMayEnd.open();
        await().until(() -> members.journal("order").has("caught")
                && members.journal("gone-on").has("caught")
                && members.journal("item").has("caught"));

        members.send(members.a, "direct:enter", "order", "rival");
        members.send(members.a, "direct:enter", "gone-on", "rival");
        members.send(members.a, "direct:item", "item", "again");

        await().until(() -> members.journal("item").has("again"));
        members.outlastTakeoverWait();
        assertThat(members.journal("order").entries()).containsExactly("begins", "ends", "caught");
        assertThat(members.journal("gone-on").entries()).containsExactly("begins", "ends", "caught");
        handlerWorks.release(3);
        handlerMayEnd.open();
        await().until(() -> members.journal("order").has("rival"));
        members.awaitNothingHeld();
    }

    private void addSlowHandlers(RouteBuilder r, Semaphore handlerWorks) {
        r.from("direct:handle")
                .process(members.note("caught"))
                .process(exchange -> handlerWorks.tryAcquire(PATIENCE.toSeconds(), TimeUnit.SECONDS));
        r.from("direct:gone-on")
                .doTry()
                .to("direct:locked")
                .doCatch(Exception.class)
                .log("caught")
                .end()
                .process(members.note("caught"))
                .process(exchange -> handlerMayEnd.pass());
        r.from("direct:order")
                .doTry()
                .to("direct:locked")
                .doCatch(Exception.class)
                .to("direct:handle");
        r.from("direct:item")
                .idempotentConsumer(r.header("name"))
                .idempotentRepository("keys")
                .doTry()
                .to("direct:work")
                .doCatch(Exception.class)
                .to("direct:handle");
    }
}
