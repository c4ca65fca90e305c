// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.repository;

import static io.camelredlock.component.Internals.engineOf;
import static io.camelredlock.component.lock.repository.IdempotentConsumerIT.once;
import static io.camelredlock.component.lock.repository.IdempotentConsumerIT.token;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.component.internal.support.engine.FeatureCounters.Event;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.testkit.NodeLinks;
import io.camelredlock.testkit.RedisNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.camel.Exchange;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The repository when a worker or Redis fails. */
@Tag("camel-contract")
final class RepositoryFaultsIT extends TwoOnceMembers {

    @AfterEach
    void liftMemoryLimit() {
        limitMemory("0");
    }

    @Test
    @Tag("slow")
    void aRedeliveryWaitsForTheLeaseOfAVanishedWorker() throws Exception {
        NodeLinks links = nodes.links();
        a.component().getConfiguration().setNodes(links.addresses());
        List.of(a, b).forEach(member -> member.component().getConfiguration().setClusterId("shared"));
        a.withShortTtl()
                .start(r -> once(r).removeOnFailure(false)
                        .process(journal.workUntil(workMayEnd, "a"))
                        .process(journal.step("a goes on")));
        b.withShortTtl().start(r -> once(r).process(journal.step("b")));
        CompletableFuture<Exchange> first = a.sendAsync("7");
        soon().until(() -> journal.has("a begins"));
        CompletableFuture<Exchange> second = b.sendAsync("7");
        soon().until(() -> b.component().redlock().waiters() == 1);

        links.cut();
        Exchange redelivered = second.get();
        links.heal();
        workMayEnd.countDown();

        assertThat(redelivered.getException()).isNull();
        assertThat(first.get().getException()).isInstanceOf(LeaseLostException.class);
        assertThat(journal.entries()).containsExactly("a begins", "b", "a ends");
        assertThat(token(redelivered)).isGreaterThan(token(first.get()));
    }

    @Test
    @Tag("slow")
    void afterALostLeaseOnlyFinishedWorkIsMarked() throws Exception {
        a.once.setMaxHold(1);
        a.once.setTimeout(30_000L);
        a.withShortTtl()
                .start(r -> once(r).removeOnFailure(false)
                        .choice()
                        .when(r.body().isEqualTo("finished"))
                        .process(journal.workUntil(workMayEnd, "a"))
                        .otherwise()
                        .process(journal.workUntil(workMayEnd, "a"))
                        .process(journal.step("second step")));
        CompletableFuture<Exchange> finished = a.sendAsync("finished");
        CompletableFuture<Exchange> cutShort = a.sendAsync("cut short");
        soon().until(() -> journal.count("a begins") == 2);
        awaitNoLeases();

        workMayEnd.countDown();

        assertThat(finished.get().getException()).isNull();
        assertThat(cutShort.get().getException()).isInstanceOf(LeaseLostException.class);
        assertThat(a.once.contains("finished")).isTrue();
        assertThat(a.once.contains("cut short")).isFalse();
    }

    @Test
    void aFullRedisFailsAMessageWithTheReasonAndLetsItRunLater() throws Exception {
        a.once.setTimeout(500L);
        a.start(r -> once(r).process(journal.step("work")));
        limitMemory("1");

        assertThat(a.send("7").getException())
                .isInstanceOf(QuorumUnreachableException.class)
                .hasMessageContaining("memory");
        assertThat(a.once.add("file")).as("a poll").isFalse();

        limitMemory("0");
        soon().until(() -> a.send("7").getException() == null);
        assertThat(journal.entries()).containsExactly("work");
        assertThat(a.once.add("file")).isTrue();
    }

    @Test
    @Tag("slow")
    void anUnwrittenMarkIsCountedAndNeitherFailsNorRepeatsTheMessage() throws Exception {
        a.withShortTtl().start(r -> once(r).process(exchange -> limitMemory("1")));

        assertThat(a.send("7").getException()).isNull();

        assertThat(engineOf(a.component()).counters().get(Event.MARK_UNWRITTEN, "orders"))
                .isOne();
        assertThat(nodes).allMatch(node -> node.keys("redlock-done:orders:*").isEmpty());

        limitMemory("0");
        assertThat(a.send("7").getException()).isNull();
        assertThat(engineOf(a.component()).counters().get(Event.DUPLICATE, "orders"))
                .isOne();
    }

    @Test
    @Tag("slow")
    void aFileKeepsItsKeyAndItsPathUntilRedisHasRoom(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("order"), "7");
        a.withShortTtl()
                .start(r -> r.from(
                                "file:" + folder
                                        + "?noop=true&idempotent=false&readLock=idempotent&idempotentRepository=#once&idempotentKey=${file:name}-${file:size}")
                        .process(journal.step("file"))
                        .process(exchange -> limitMemory("1")));
        soon().until(() -> engineOf(a.component()).counters().get(Event.MARK_UNWRITTEN, "orders") == 1);
        assertThat(a.component().redlock().leases()).isEqualTo(2);

        limitMemory("0");

        soon().until(() -> a.once.contains("order-1") && a.component().redlock().leases() == 0);
        assertThat(journal.entries()).containsExactly("file");
    }

    @Test
    void aMarkIsWrittenAfterAShortOutage() throws Exception {
        a.start(r -> once(r).process(exchange -> limitMemory("1")));
        String refusals = nodes.get(0).info("total_error_replies");
        CompletableFuture<Exchange> working = a.sendAsync("7");
        soon().until(() -> !nodes.get(0).info("total_error_replies").equals(refusals));
        assertThat(working).isNotDone();

        limitMemory("0");

        assertThat(working.get().getException()).isNull();
        assertThat(a.once.contains("7")).isTrue();
    }

    @Test
    void withoutAQuorumAPollSkipsItsFileAndALookUpFails() throws Exception {
        a.start(r -> once(r).stop());
        nodes.get(0).kill();
        assertThat(a.send("7").getException()).isNull();
        assertThatThrownBy(() -> a.once.forget("8")).hasMessageContaining("every node");

        nodes.get(1).kill();

        assertThat(a.once.add("file")).isFalse();
        assertThatThrownBy(() -> a.once.contains("7")).isInstanceOf(QuorumUnreachableException.class);
    }

    private void limitMemory(String bytes) {
        nodes.stream().filter(RedisNode::isRunning).forEach(node -> node.command("CONFIG", "SET", "maxmemory", bytes));
    }
}
