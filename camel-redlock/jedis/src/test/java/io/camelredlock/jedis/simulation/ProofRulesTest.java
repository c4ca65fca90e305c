// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.model.ModelStore;
import io.camelredlock.core.model.Sender;
import io.camelredlock.core.model.VirtualTime;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Outcome;
import io.camelredlock.core.spi.Token;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.internal.script.LuaData;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * When a node takes its fencing counter for a proof (S-J1, S-J2, S-J4). Each test runs on the shipped scripts and on
 * their model. It begins after the key of a holder has expired.
 */
class ProofRulesTest {

    private static final Resource LOCK = Resource.lock("lock");
    private static final Duration TTL = Duration.ofSeconds(5);
    private static final Token HOLDER = new Token("a".repeat(32));
    private static final Token RIVAL = new Token("b".repeat(32));

    private final VirtualTime time = new VirtualTime();
    private ModelServer server = new ModelServer(time, "node");
    private long fence;

    private void expire(boolean runsScripts) {
        server = new ModelServer(time, "node", runsScripts ? new LuaData() : new ModelStore());
        fence = run(Verb.ACQUIRE, HOLDER, 0).fences().getFirst();
        time.pass(TTL.multipliedBy(2));
    }

    private static Command command(Verb verb, Token token, long number) {
        List<Long> numbers = verb.isRelease() ? List.of() : List.of(number);
        return new Command(verb, List.of(LOCK), List.of(token), TTL.toMillis(), numbers, "member");
    }

    private Answer run(Verb verb, Token token, long number) {
        return server.execute(command(verb, token, number));
    }

    private Outcome holder(Verb verb) {
        return run(verb, HOLDER, fence).outcome();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void holderTakesItsKeyBackFromAnAttemptThatHasNotMinted(boolean runsScripts) {
        expire(runsScripts);
        assertThat(run(Verb.ACQUIRE, RIVAL, 0).fences()).containsExactly(fence);

        assertThat(holder(Verb.RESUME)).isEqualTo(Outcome.OK);
        assertThat(run(Verb.MINT, RIVAL, 0).outcome()).isEqualTo(Outcome.LOST);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void secondAttemptLeavesTheCounterAloneToo(boolean runsScripts) {
        expire(runsScripts);
        run(Verb.ACQUIRE, RIVAL, 0);
        run(Verb.UNDO, RIVAL, 0);

        assertThat(run(Verb.ACQUIRE, RIVAL, 0).fences()).containsExactly(fence);
    }

    /** Such a member has no second round. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void classicMintsAtOnce(boolean runsScripts) {
        expire(runsScripts);

        server.execute(command(Verb.ACQUIRE, RIVAL, 0), new Sender(null, Takeover.CLASSIC));

        assertThat(server.data().counter(LOCK)).isGreaterThan(fence);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void freeKeyAfterALaterLeaseIsNoProof(boolean runsScripts) {
        expire(runsScripts);
        run(Verb.ACQUIRE, RIVAL, 0);
        run(Verb.MINT, RIVAL, 0);
        run(Verb.RELEASE, RIVAL, 0);

        assertThat(holder(Verb.RESUME)).isEqualTo(Outcome.LOST);
        assertThat(holder(Verb.RECLAIM)).isEqualTo(Outcome.LOST);
    }

    /** A promoted replica whose clock is behind can mint the same fencing token as its old master has. */
    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void leaseOfAnotherServerSparesAHolderWithTheSameFencingToken(boolean runsScripts, boolean followsRelease) {
        expire(runsScripts);
        if (followsRelease) {
            server.deleteAll(LOCK);
        }
        Answer grant = run(Verb.ACQUIRE, RIVAL, 0);
        fence = (followsRelease ? grant : run(Verb.MINT, RIVAL, 0)).fences().getFirst();

        assertThat(holder(Verb.RESUME)).isEqualTo(Outcome.LOST);
        assertThat(run(Verb.EXTEND, RIVAL, fence).outcome()).isEqualTo(Outcome.OK);
    }

    @ParameterizedTest
    @CsvSource({"true, RESUME", "false, RESUME", "true, RECLAIM", "false, RECLAIM", "true, HEAL", "false, HEAL"})
    void leaseOfAnotherServerSparesAHolderThatHasRestoredItsKey(boolean runsScripts, Verb restore) {
        expire(runsScripts);
        holder(restore);

        assertThat(run(Verb.RESUME, RIVAL, fence).outcome()).isEqualTo(Outcome.LOST);
        assertThat(holder(Verb.EXTEND)).isEqualTo(Outcome.OK);
    }

    /** The counter of a later lease may have been lost with its hash. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void lowerCounterIsNoProofAndStaysLower(boolean runsScripts) {
        expire(runsScripts);
        server.setCounter(LOCK, fence - 1);

        assertThat(holder(Verb.RESUME)).isEqualTo(Outcome.LOST);
        assertThat(holder(Verb.RESUME)).isEqualTo(Outcome.LOST);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void lateResumeBlocksNoReleasedName(boolean runsScripts) {
        expire(runsScripts);
        server.deleteAll(LOCK);
        fence = run(Verb.ACQUIRE, HOLDER, 0).fences().getFirst();
        holder(Verb.RELEASE);

        assertThat(holder(Verb.RESUME)).isEqualTo(Outcome.LOST);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void grantThatAnOperatorHasRemovedStaysRemoved(boolean runsScripts) {
        expire(runsScripts);
        holder(Verb.RESUME);
        server.execute(new Command(Verb.FORCE, List.of(LOCK), List.of(), 0, List.of(), "operator"));

        assertThat(run(Verb.RESUME, HOLDER, fence).reason()).isEqualTo(Answer.FORCED);
        assertThat(run(Verb.RECLAIM, HOLDER, fence).reason()).isEqualTo(Answer.FORCED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void reclaimTakesOnlyTheKeyOfAnEarlierLease(boolean runsScripts) {
        expire(runsScripts);
        run(Verb.ACQUIRE, RIVAL, 0);
        assertThat(holder(Verb.RECLAIM)).isEqualTo(Outcome.LOST);

        assertThat(run(Verb.RECLAIM, HOLDER, fence + 1).fences()).containsExactly(fence + 1);
    }
}
