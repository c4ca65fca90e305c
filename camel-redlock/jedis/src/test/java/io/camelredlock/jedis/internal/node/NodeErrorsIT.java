// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import static io.camelredlock.jedis.fixture.Conversation.acquire;
import static io.camelredlock.jedis.fixture.Conversation.inspect;
import static io.camelredlock.jedis.fixture.Conversation.release;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Outcome;
import io.camelredlock.core.spi.Ticker;
import io.camelredlock.jedis.fixture.Conversation;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.jedis.fixture.SingleNodeFixture;
import io.camelredlock.testkit.RedisNodesExtension;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node recovers from errors on its threads and from threads that fail to start. */
final class NodeErrorsIT extends SingleNodeFixture {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    private final AtomicInteger errorsLeft = new AtomicInteger();
    private final AtomicInteger refusalsLeft = new AtomicInteger();

    /** A clock that throws the remaining errors on the node's threads. */
    private final Ticker ticker = new Ticker() {
        @Override
        public long nanos() {
            boolean isNode = Thread.currentThread().getName().equals("node under test");
            if (isNode && errorsLeft.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
                throw new InternalError("in a test");
            }
            return System.nanoTime();
        }

        @Override
        public long wallMillis() {
            return System.currentTimeMillis();
        }
    };

    private Conversation connect() {
        return Conversation.with(
                Engines.options().nodes(redis.address()).build(), RedlockOptions.defaults(), this::execute, ticker);
    }

    private void execute(Runnable task) {
        int left = refusalsLeft.getAndUpdate(now -> Math.max(0, now - 1));
        if (left > 0 && left % 2 == 0) {
            throw new RejectedExecutionException("in a test");
        }
        if (left > 0) {
            throw new InternalError("no native thread");
        }
        Thread thread = new Thread(task, "node under test");
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((ended, error) -> {}); // otherwise Awaitility would fail the test
        thread.start();
    }

    @ParameterizedTest(name = "{0} in a row")
    @ValueSource(ints = {1, 2, 3, 4, 5, 20})
    void aNodeSurvivesErrorsOnItsThread(int errors) {
        try (Conversation conversation = connect()) {
            conversation.awaitOk();

            errorsLeft.set(errors);
            redis.command("CLIENT", "KILL", "TYPE", "normal", "SKIPME", "yes");
            Engines.await()
                    .until(() -> errorsLeft.get() == 0
                            || !conversation.node().condition().equals("ok"));

            conversation.awaitOk();
            assertThat(errorsLeft).as("errors that were not thrown").hasValue(0);
            assertThat(conversation.ask(acquire("job", MINE)).outcome()).isEqualTo(Outcome.GRANTED);
        }
    }

    @Test
    void threadsThatCannotBeStartedAreStartedLater() {
        refusalsLeft.set(3);
        try (Conversation conversation = connect()) {
            assertThat(refusalsLeft).hasValue(2);
            assertThat(conversation.node().condition()).contains("thread cannot be started");

            conversation.awaitOk();
            refusalsLeft.set(2);
            conversation.node().watch(Resource.lock("job"));
            assertThat(refusalsLeft).hasValue(1);
            conversation.ask(acquire("job", MINE));
            conversation.ask(release("job", MINE));

            conversation.awaitEvent("watching job", 1);
        }
    }

    @Test
    void anErrorInACallbackDoesNotAffectTheNode() {
        try (Conversation conversation = connect()) {
            AtomicInteger answered = new AtomicInteger();

            conversation.node().submit(new Call(inspect("job"), answer -> {
                answered.incrementAndGet();
                throw new StackOverflowError("in a test");
            }));

            assertThat(conversation.ask(inspect("job")).outcome()).isEqualTo(Outcome.OK);
            assertThat(answered).hasValue(1);
            assertThat(conversation.events()).containsOnlyOnce("available");
        }
    }
}
