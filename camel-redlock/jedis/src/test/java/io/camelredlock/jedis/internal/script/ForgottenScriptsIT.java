// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import static io.camelredlock.jedis.fixture.Conversation.acquire;
import static io.camelredlock.jedis.fixture.Conversation.extend;
import static io.camelredlock.jedis.fixture.Conversation.inspect;
import static io.camelredlock.jedis.fixture.Conversation.release;
import static io.camelredlock.jedis.fixture.Conversation.token;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Outcome;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.fixture.Conversation;
import io.camelredlock.jedis.fixture.RecordedBatch;
import io.camelredlock.jedis.fixture.SingleNodeFixture;
import io.camelredlock.testkit.RedisNodesExtension;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A node may forget scripts at any time: every call works all the same, at most once, in its order. */
@Tag("servers")
class ForgottenScriptsIT extends SingleNodeFixture {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    private Conversation conversation;

    @BeforeEach
    void connect() {
        conversation = converse();
        conversation.awaitOk();
    }

    @Test
    void everyVerbWorksAtOnceAfterAFlush() {
        flush();
        assertThat(conversation.ask(acquire("job", MINE)).outcome()).isEqualTo(Outcome.GRANTED);
        flush();
        assertThat(conversation.ask(extend("job", MINE, 0)).outcome()).isEqualTo(Outcome.OK);
        flush();
        assertThat(conversation.ask(inspect("job")).outcome()).isEqualTo(Outcome.HELD);
        flush();
        assertThat(conversation.ask(release("job", MINE)).outcome()).isEqualTo(Outcome.OK);
        assertThat(redis.get("redlock:job")).isEmpty();
    }

    @Test
    void aWholeBatchIsRepeatedInItsOrder() {
        RecordedBatch batch = new RecordedBatch(
                redis.address(), acquire("job", MINE), release("job", MINE), acquire("job", token(2)));
        flush();

        batch.run();

        assertThat(batch.answers())
                .extracting(Answer::outcome)
                .containsExactly(Outcome.GRANTED, Outcome.OK, Outcome.GRANTED);
    }

    @Test
    void aReleaseThatRanAheadOfItsGrantIsRepeated() {
        RecordedBatch batch = new RecordedBatch(redis.address(), acquire("job", MINE), release("job", MINE));
        keepOnly(Verb.RELEASE);

        batch.run();

        assertThat(batch.answers()).extracting(Answer::outcome).containsExactly(Outcome.GRANTED, Outcome.OK);
        assertThat(redis.get("redlock:job")).isEmpty();
    }

    @Test
    void aGrantIsNotRepeatedBehindItsOwnRelease() {
        conversation.ask(acquire("job", MINE));
        RecordedBatch batch = new RecordedBatch(redis.address(), acquire("job", MINE), release("job", MINE));
        keepOnly(Verb.RELEASE);

        batch.run();

        assertThat(batch.answers()).extracting(Answer::outcome).containsExactly(Outcome.FAILED, Outcome.OK);
        assertThat(redis.get("redlock:job")).isEmpty();
    }

    @Test
    void aReleaseIsRepeatedBehindTheGrantItUndoes() {
        RecordedBatch batch = new RecordedBatch(redis.address(), acquire("job", MINE), release("job", MINE));
        keepOnly(Verb.ACQUIRE);

        batch.run();

        assertThat(batch.answers()).extracting(Answer::outcome).containsExactly(Outcome.GRANTED, Outcome.OK);
    }

    @Test
    void anotherTokensCallsAreNoReasonNotToRepeat() {
        RecordedBatch batch = new RecordedBatch(redis.address(), acquire("job", MINE), release("job", token(2)));
        keepOnly(Verb.RELEASE);

        batch.run();

        assertThat(batch.answers()).extracting(Answer::outcome).containsExactly(Outcome.GRANTED, Outcome.LOST);
    }

    private void keepOnly(Verb verb) {
        flush();
        redis.command("SCRIPT", "LOAD", new String(Scripts.of(verb).text(), StandardCharsets.UTF_8));
    }

    private void flush() {
        redis.command("SCRIPT", "FLUSH");
    }
}
