// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Resource;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.model.ModelStore;
import io.camelredlock.core.model.Sender;
import io.camelredlock.core.model.VirtualTime;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Call;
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
 * What the release of an expired grant may clear (S-J10). Each test runs on the shipped scripts and on their model. The
 * attempt {@code UNHEARD} is one whose reply an outage has swallowed.
 */
class ReceiptRulesTest {
    private static final List<Resource> LOCK = List.of(Resource.lock("lock"));
    private static final Duration TTL = Duration.ofSeconds(5);
    private static final Token UNHEARD = new Token("a".repeat(32));
    private static final Token RIVAL = new Token("b".repeat(32));
    private static final Token CLAIM = new Token("c".repeat(16) + "!");

    private final VirtualTime time = new VirtualTime();
    private ModelServer server = new ModelServer(time, "node");
    private List<Resource> resources = LOCK;
    private String marker = "";

    private void start(boolean runsScripts) {
        server = new ModelServer(time, "node", runsScripts ? new LuaData() : new ModelStore());
        marker = server.check().incarnation().marker();
    }

    private Answer run(Verb verb, Token token) {
        List<Long> numbers =
                verb.isRelease() ? List.of() : resources.stream().map(_ -> 0L).toList();
        Command command = new Command(verb, resources, List.of(token), TTL.toMillis(), numbers, "member");
        return server.execute(
                new Call(command, false, false, verb == Verb.ACQUIRE ? marker : "", _ -> {}), Sender.USUAL);
    }

    private void grantAndExpire(Verb verb, Token token) {
        run(verb, token);
        time.pass(TTL.multipliedBy(2));
    }

    private boolean showsUnreleasedGrant() {
        return run(Verb.ACQUIRE, new Token("d".repeat(32))).evidence().unreleasedEndMillis() != 0;
    }

    /** Several resources take the slow path of the script. */
    @ParameterizedTest
    @CsvSource({"true, 1", "true, 2", "false, 1", "false, 2"})
    void expiredGrantIsReleased(boolean runsScripts, int locks) {
        start(runsScripts);
        resources = List.of(Resource.lock("lock"), Resource.lock("second")).subList(0, locks);
        grantAndExpire(Verb.ACQUIRE, UNHEARD);

        run(Verb.RELEASE, UNHEARD);

        assertThat(showsUnreleasedGrant()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void attemptThatWaitsForTheExpiredGrantStartsOver(boolean runsScripts) {
        start(runsScripts);
        grantAndExpire(Verb.ACQUIRE, UNHEARD);
        run(Verb.ACQUIRE, RIVAL);

        run(Verb.RELEASE, UNHEARD);

        assertThat(run(Verb.MINT, RIVAL).outcome()).isEqualTo(Outcome.LOST);
        assertThat(showsUnreleasedGrant()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void attemptThatHasGivenUpLeavesTheReceipt(boolean runsScripts) {
        start(runsScripts);
        grantAndExpire(Verb.ACQUIRE, UNHEARD);
        run(Verb.ACQUIRE, RIVAL);
        run(Verb.UNDO, RIVAL);

        run(Verb.RELEASE, UNHEARD);

        assertThat(showsUnreleasedGrant()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void laterLeaseKeepsItsKey(boolean runsScripts) {
        start(runsScripts);
        grantAndExpire(Verb.ACQUIRE, UNHEARD);
        run(Verb.ACQUIRE, RIVAL);
        run(Verb.MINT, RIVAL);

        run(Verb.RELEASE, UNHEARD);

        assertThat(run(Verb.VERIFY, RIVAL).outcome()).isEqualTo(Outcome.OK);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void refusedAttemptDoesNotReleaseTheHolder(boolean runsScripts) {
        start(runsScripts);
        run(Verb.ACQUIRE, RIVAL);
        grantAndExpire(Verb.ACQUIRE, UNHEARD);

        run(Verb.RELEASE, UNHEARD);

        assertThat(showsUnreleasedGrant()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void earlierHolderStaysOnRecord(boolean runsScripts) {
        start(runsScripts);
        grantAndExpire(Verb.ACQUIRE, RIVAL);
        grantAndExpire(Verb.ACQUIRE, UNHEARD);

        run(Verb.RELEASE, UNHEARD);

        assertThat(showsUnreleasedGrant()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void claimKeepsItsKey(boolean runsScripts) {
        start(runsScripts);
        grantAndExpire(Verb.ACQUIRE, UNHEARD);
        run(Verb.CLAIM, CLAIM);

        run(Verb.RELEASE, UNHEARD);

        assertThat(run(Verb.VERIFY, CLAIM).outcome()).isEqualTo(Outcome.OK);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void claimThatHasRunOutStaysOnRecord(boolean runsScripts) {
        start(runsScripts);
        grantAndExpire(Verb.ACQUIRE, UNHEARD);
        grantAndExpire(Verb.CLAIM, CLAIM);
        run(Verb.ACQUIRE, RIVAL);
        run(Verb.UNDO, RIVAL);

        run(Verb.RELEASE, UNHEARD);

        assertThat(showsUnreleasedGrant()).isTrue();
    }

    /** With several nodes, a lease may have its key here without having moved the counter. */
    @ParameterizedTest
    @CsvSource({"true, 1", "true, 2", "false, 1", "false, 2"})
    void memberWithoutRollCallLeavesNoReceipt(boolean runsScripts, int locks) {
        start(runsScripts);
        marker = "";
        resources = List.of(Resource.lock("lock"), Resource.lock("second")).subList(0, locks);
        grantAndExpire(Verb.ACQUIRE, UNHEARD);
        run(Verb.HEAL, RIVAL);

        run(Verb.RELEASE, UNHEARD);

        assertThat(run(Verb.VERIFY, RIVAL).outcome()).isEqualTo(Outcome.OK);
    }
}
