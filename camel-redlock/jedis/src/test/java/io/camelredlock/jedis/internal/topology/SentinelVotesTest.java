// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.jedis.internal.options.NodeAddress;
import io.camelredlock.jedis.internal.topology.SentinelView.Peer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Which Sentinels count (S-M5, S-M6). Times are in seconds. The member lists names, while Sentinels announce IP
 * addresses.
 */
class SentinelVotesTest {

    private static final Duration LONGEST_HOLD = RedlockOptions.defaults().longestHold();
    private static final MasterAddress FIRST = new MasterAddress(address("first"), "0");
    private static final MasterAddress PROMOTED = new MasterAddress(address("promoted"), "1");

    private final Sentinel a = new Sentinel("a");
    private final Sentinel b = new Sentinel("b");
    private final Sentinel c = new Sentinel("c");
    private SentinelVotes votes = listing("a", "b", "c");
    private long now = 1000;

    @Test
    void keepsCountingSentinelsThatAreResetWhileTheThirdIsDown() {
        Stream.of(a, b, c).forEach(Sentinel::answer);

        now++;
        a.answer();
        b.answer();

        assertThat(counted()).contains("a", "b");
    }

    @Test
    void countsResetSentinelIfAnotherHasHeardTheThird() {
        a.answer();
        b.answer(down("c", 990));

        assertThat(counted()).containsExactly("a", "b");
    }

    @Test
    void namesMissingSentinelIfNoneHasHeardIt() {
        a.answer(alive("b"));
        b.answer(alive("a"));

        assertThat(counted()).isEmpty();
        assertThat(votes.describe(address("a"))).contains("restarted or reset", "a hello from c:1: start");
    }

    /** A Sentinel also lists the peers from its file as if it had heard them at its start. */
    @Test
    void ignoresHelloFromBeforeRestartedSentinelSettled() {
        c.answer();
        a.started = now + 1;
        now += 100;

        a.answer(alive("b"), down("c", a.started));
        b.answer(alive("a"), down("c", a.started + 19));
        assertThat(counted()).contains("b").doesNotContain("a");

        b.answer(alive("a"), down("c", a.started + 22));
        assertThat(counted()).contains("a");
    }

    @Test
    void ignoresHelloThatSentinelWithAnotherMasterHasHad() {
        b.master = PROMOTED;
        b.answer(alive("a"), alive("c"));
        a.answer(alive("b"));

        assertThat(counted()).containsExactly("b");
    }

    @Test
    void stopsCountingSentinelThatStepsBackUntilItCatchesUp() {
        Stream.of(a, b, c).forEach(sentinel -> sentinel.master = PROMOTED);
        Stream.of(a, b, c).forEach(Sentinel::answer);

        now++;
        a.master = FIRST;
        b.master = FIRST;
        a.answer(alive("b"));
        b.answer(alive("a"), down("c", now - 1));
        assertThat(counted()).containsExactly("c");

        a.master = PROMOTED;
        a.answer(alive("b"));
        assertThat(counted()).containsExactly("a", "c");
    }

    @Test
    void checksSentinelAgainAfterLosingSightOfIt() {
        a.answer();
        b.answer(alive("a"), alive("c"));
        assertThat(counted()).containsExactly("a", "b");

        now++;
        b.answer();
        now += 20;
        a.answer();

        assertThat(counted()).containsExactly("b");
    }

    @Test
    void countsSentinelsThatRememberRestartedPods() {
        a.answer(alive("b"), down("old-b", 0), down("old-c", 0), down("c", 990));
        b.answer(alive("a"), down("old-c", 0), down("c", 990));

        assertThat(counted()).containsExactly("a", "b");
    }

    @Test
    void doesNotMistakeRestartedPodForTheMissingSentinel() {
        b.started = 900;
        a.answer(alive("b"), down("old-b", 899), down("c", 0));
        b.answer(alive("a"));

        assertThat(counted()).doesNotContain("b");
    }

    @Test
    void doesNotMistakeUnlistedSentinelForTheMissingOne() {
        a.answer(alive("b"), alive("unlisted"));
        b.answer(alive("a"), alive("unlisted"), down("c", 0));
        assertThat(counted()).as("the member has never reached c").doesNotContain("b");

        votes = listing("a", "b", "c");
        c.master = PROMOTED;
        c.answer();
        a.answer(alive("b"), alive("unlisted"));
        assertThat(counted()).as("the member knows the id of c").isEmpty();
    }

    @Test
    void countsSentinelsThatHearOneWhichTheMemberCannotReach() {
        a.answer(alive("b"), alive("c"));
        b.answer(alive("a"), alive("c"));

        assertThat(counted()).containsExactly("a", "b");
    }

    @Test
    void keepsRefusingOneOfSeveralAfterReset() {
        votes = listing("a");
        a.answer(alive("b"));

        now += 10;
        a.answer();

        assertThat(counted()).isEmpty();
        assertThat(votes.describe(address("a"))).contains("list the address of each");
    }

    @Test
    void countsLoneSentinelAtOnceUnlessItWasJustReset() {
        votes = listing("a");
        a.answer();
        assertThat(counted()).containsExactly("a");

        votes = listing("a");
        a.sinceReset = Duration.ofSeconds(1);
        a.answer();
        assertThat(counted()).isEmpty();
        now += 5;
        a.answer();
        assertThat(counted()).as("although it is reset again and again").containsExactly("a");
    }

    @Test
    void mergesAddressesOfOneServerAndChecksTheOneItChooses() {
        b.master = new MasterAddress(address("localhost"), "0");
        a.answer(alive("b"), alive("c"));
        b.answer(alive("a"), alive("c"));
        b.masterRunId = "";
        b.answer();

        assertThat(votes.reports()).map(WitnessReport::master).containsExactly(FIRST, FIRST);
        assertThat(votes.accepts(FIRST, "redis")).isTrue();
        assertThat(votes.accepts(FIRST, "another")).isFalse();
    }

    @Test
    void keepsOtherServersAndEpochsApart() {
        b.master = new MasterAddress(address("other"), "0");
        b.masterRunId = "other";
        c.master = new MasterAddress(address("alias"), "2");
        a.answer(alive("b"), alive("c"));
        b.answer(alive("a"), alive("c"));
        c.answer(alive("a"), alive("b"));

        assertThat(votes.reports()).map(WitnessReport::master).containsExactly(FIRST, b.master, c.master);
    }

    @Test
    void keepsMajorityWhilePodsRestartByTheRuleOfTheManual() throws IOException {
        Matcher rule = Pattern.compile("Restart Sentinels one at a time, (\\d+) s apart")
                .matcher(Files.readString(Path.of("../../src-docs/operate/upgrades.md")));
        assertThat(rule.find()).isTrue();

        assertThat(secondsWithoutMajority(Integer.parseInt(rule.group(1)))).isZero();
        assertThat(secondsWithoutMajority(25)).as("a rule that ignores DNS").isPositive();
    }

    /**
     * The member finds each new pod only after the DNS record and the JVM's cache have expired, and a connect has timed
     * out.
     */
    private int secondsWithoutMajority(int pause) {
        List<Sentinel> pods = List.of(a, b, c);
        pods.forEach(Sentinel::answer);
        MajorityMaster majority = new MajorityMaster(RedlockOptions.defaults().maxTtl());
        int lost = 0;
        for (int second = 0; second < 3 * pause; second++) {
            now++;
            if (second % pause == 0) {
                pods.get(second / pause).started = now;
            }
            pods.stream().filter(pod -> now - pod.started > 30 + 30 + 2).forEach(Sentinel::answer);
            majority.count(votes.reports(), SECONDS.toNanos(now));
            lost += majority.term().orElseThrow().isValid(SECONDS.toNanos(now)) ? 0 : 1;
        }
        return lost;
    }

    private List<String> counted() {
        return votes.reports().stream().map(WitnessReport::witnessId).sorted().toList();
    }

    private static SentinelVotes listing(String... names) {
        return new SentinelVotes(
                Stream.of(names).map(SentinelVotesTest::address).toList(), LONGEST_HOLD);
    }

    private static NodeAddress address(String host) {
        return new NodeAddress(host, 1, false);
    }

    private static Peer alive(String id) {
        return new Peer(id, address("ip-of-" + id), 0, false);
    }

    private Peer down(String id, long lastHello) {
        return new Peer(id, address("ip-of-" + id), SECONDS.toNanos(now - lastHello), true);
    }

    private final class Sentinel {

        private final String name;
        private MasterAddress master = FIRST;
        private String masterRunId = "redis";
        private Duration sinceReset = Duration.ofMinutes(1);
        private long started;
        private long greeted;

        Sentinel(String name) {
            this.name = name;
        }

        void answer(Peer... peers) {
            greeted = greeted > started ? greeted : now;
            long nanos = SECONDS.toNanos(now);
            SentinelView.Run run = new SentinelView.Run(name + started, greeted - started, SECONDS.toNanos(greeted));
            WitnessReport report = new WitnessReport(name, master, 3, nanos);
            votes.answered(
                    address(name), new SentinelView(report, run, nanos, masterRunId, sinceReset, List.of(peers)));
        }
    }
}
