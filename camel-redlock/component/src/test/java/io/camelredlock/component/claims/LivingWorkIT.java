// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.claims;

import static io.camelredlock.component.claims.Rivals.LOCK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** After an outage, neither another member nor another thread enters beside work that still runs. */
@Tag("slow")
@Tag("camel-contract")
final class LivingWorkIT {

    private static final List<String> LOCKS =
            List.of("step", "policy", "ignored", "queued", "sender", "kept", "kept-share", "part");
    private static final List<String> KEYS = List.of("key", "queued-key", "key-part", "plain-key");

    private final Rivals.Gate partMayFail = new Rivals.Gate();

    enum Outage {
        ONE_RESTARTS_WITH_DATA,
        THREE_RESTART_EMPTY,
        ONE_HANGS
    }

    @ParameterizedTest
    @EnumSource
    void nobodyEntersUntilTheWorkHasEnded(Outage outage, @TempDir Path inbox) throws Exception {
        RedisNodes.Builder redis = RedisNodes.builder()
                .nodes(outage == Outage.THREE_RESTART_EMPTY ? 3 : 1)
                .arguments("--appendonly", "yes");
        try (RedisNodes nodes = redis.start();
                Rivals members = new Rivals(nodes)) {
            members.start(r -> {
                addLocks(r, members);
                addKeys(r, members, inbox);
            });
            members.begin(LOCKS);
            members.begin(KEYS);
            takeBothPermits(members);
            Files.writeString(inbox.resolve("file"), "1");
            await().until(() -> members.journal("file").has("begins"));
            members.b.context.getRouteController().startRoute("folder");
            LOCKS.forEach(name -> members.compete("direct:enter", name));
            KEYS.forEach(name -> members.compete("direct:key", name));
            members.compete("direct:permit", "permit");

            cause(outage, members);
            partMayFail.open();
            members.outlastTakeoverWait();
            members.workMayEnd.open();

            members.awaitRivals();
            await().until(() -> members.journal("file").has("rival"));
            assertNoOverlap(members);
            members.awaitNothingHeld();
        }
    }

    private static void assertNoOverlap(Rivals members) {
        SoftAssertions.assertSoftly(softly -> {
            for (String name : LOCKS) {
                softly.assertThat(members.journal(name).entries())
                        .as(name)
                        .containsExactly("begins", "ends", "rival", "rival");
            }
            for (String name : List.of("key", "queued-key", "key-part", "plain-key", "file")) {
                softly.assertThat(members.journal(name).entries()).as(name).containsExactly("begins", "ends", "rival");
            }
            softly.assertThat(members.journal("permit").entries()).startsWith("begins", "begins", "ends");
        });
    }

    private static void takeBothPermits(Rivals members) {
        members.send(members.a, "direct:hold-permit", "permit", "first");
        members.send(members.a, "direct:hold-permit", "permit", "first");
        await().until(() -> members.journal("permit").count("begins") == 2);
    }

    private static void cause(Outage outage, Rivals members) {
        RedisNode only = members.nodes.get(0);
        switch (outage) {
            case THREE_RESTART_EMPTY -> members.restartRedis();
            case ONE_RESTARTS_WITH_DATA -> {
                members.loseLeases(only::kill);
                only.restart();
            }
            case ONE_HANGS -> {
                members.loseLeases(only::freeze);
                only.thaw();
            }
        }
    }

    private void addLocks(RouteBuilder r, Rivals members) {
        r.from("direct:work").process(members.work()).log("The loss stops the exchange here");
        r.from("direct:step").to(LOCK).to("direct:work");
        r.from("direct:policy").policy(Rivals.policy()).to("direct:work");
        r.from("direct:ignored").to(LOCK + "&onLost=ignore").to("direct:work");
        r.from("direct:queued").to(LOCK).to("seda:work");
        r.from("seda:work?concurrentConsumers=2").to("direct:work");
        r.from("direct:sender").to(LOCK).to("seda:note").to("direct:work");
        r.from("seda:note").log("noted");
        r.from("direct:lock").to(LOCK);
        r.from("direct:lock-and-send").to(LOCK).to("seda:note");
        r.from("direct:kept").process(exchange -> lockInTransaction("direct:lock", exchange, members));
        r.from("direct:kept-share").process(exchange -> lockInTransaction("direct:lock-and-send", exchange, members));
        r.from("direct:part").to(LOCK).to("direct:parts");
        r.from("direct:parts")
                .multicast()
                .parallelProcessing()
                .stopOnException()
                .to("direct:work", "direct:fails-first");
        r.from("direct:fails-first").process(exchange -> partMayFail.pass()).log("The loss stops the part here");
        r.from("direct:permit").to(LOCK + "&permits=2").process(members.note("rival"));
        r.from("direct:hold-permit")
                .to(LOCK + "&permits=2")
                .process(members.note("begins"))
                .process(exchange -> members.workMayEnd.pass())
                .onCompletion()
                .modeBeforeConsumer()
                .process(members.note("ends"));
    }

    /** The exchange that has locked ends at once, and its transaction goes on working. */
    private static void lockInTransaction(String uri, Exchange exchange, Rivals members) {
        Map<String, Object> headers = exchange.getMessage().getHeaders();
        members.transaction.executeWithoutResult(status -> {
            members.a.template().sendBodyAndHeaders(uri, "", headers);
            members.journal(exchange).write("begins");
            members.workMayEnd.pass();
            members.journal(exchange).write("ends");
        });
    }

    private static void addKeys(RouteBuilder r, Rivals members, Path inbox) {
        Map.of("key", "direct:work", "queued-key", "seda:work", "key-part", "direct:parts")
                .forEach((name, work) -> r.from("direct:" + name)
                        .idempotentConsumer(r.header("name"))
                        .idempotentRepository("keys")
                        .to(work));
        // As the consumer of a remote folder does, this names no exchange.
        r.from("direct:plain-key").process(exchange -> {
            var keys = r.getContext().getRegistry().lookupByNameAndType("keys", RedlockIdempotentRepository.class);
            assertThat(keys.add("plain-key")).isTrue();
            members.work().process(exchange);
            keys.remove("plain-key");
        });
        r.from("file:" + inbox
                        + "?noop=true&idempotent=false&readLockRemoveOnCommit=false&delay=100&initialDelay=0&readLock=idempotent"
                        + "&idempotentRepository=#keys&idempotentKey=${file:name}-${file:size}")
                .routeId("folder")
                .autoStartup(r.getContext().equals(members.a.context))
                .setHeader("name", r.constant("file"))
                .setHeader("who", r.constant("rival"))
                .to("direct:work");
    }
}
