// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Takeover;
import io.camelredlock.core.TakeoverCause;
import io.camelredlock.core.internal.config.Quorum;
import java.util.BitSet;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which grants count and how long a new holder waits (S-A2, S-T5). */
class TakeoverRuleTest {

    private static final long NOW = Long.MAX_VALUE - 500; // such clocks may overflow
    private static final long WAIT = 1_000;

    /** One letter a node: c clean, u unclean, digits clean in so many hundreds from now, - no grant. */
    private static @Nullable GrantTrust[] grants(String text) {
        @Nullable GrantTrust[] grants = new GrantTrust[text.length()];
        for (int node = 0; node < grants.length; node++) {
            char letter = text.charAt(node);
            grants[node] = switch (letter) {
                case '-' -> null;
                case 'c' -> GrantTrust.CLEAN;
                case 'u' -> GrantTrust.unclean(TakeoverCause.UNCHECKED_SERVER, "a reason");
                default -> GrantTrust.cleanFrom(NOW + (letter - '0') * 100L, TakeoverCause.RESTART, "restarted");
            };
        }
        return grants;
    }

    private static TakeoverRule rule(Takeover takeover, String grants) {
        return new TakeoverRule(takeover, Quorum.of(grants.length()), WAIT);
    }

    private static BitSet nodes(String digits) {
        return IntStream.range(0, digits.length())
                .map(i -> digits.charAt(i) - '0')
                .collect(BitSet::new, BitSet::set, BitSet::or);
    }

    @ParameterizedTest(name = "{0}: {1} with {2} out is decided: {3}")
    @CsvSource({
        "CLASSIC, uu-, 1, true",
        "CLASSIC, u--, 2, false",
        "GUARDED, cc-, 1, true",
        "GUARDED, cu-, 1, false",
        "GUARDED, c5-, 1, false",
        "GUARDED, uu-, 1, true",
        "GUARDED, cu-, 0, true",
        "GUARDED, c--, 0, false",
        "GUARDED, cuu--, 2, false",
        "GUARDED, uuu--, 2, true",
        "GUARDED, cu---, 3, false",
        "GUARDED, u, 0, true",
        "STRICT, cc-, 1, true",
        "STRICT, c--, 2, false"
    })
    void anAttemptAwaitsVotesThatMayAvoidAWait(Takeover takeover, String grants, int outstanding, boolean decided) {
        BitSet out = new BitSet();
        out.set(grants.length() - outstanding, grants.length());
        assertThat(rule(takeover, grants).isDecided(grants(grants), out)).isEqualTo(decided);
    }

    @ParameterizedTest(name = "{0}: of {1} count {2}")
    @CsvSource({
        "CLASSIC, uc-, 01",
        "GUARDED, ccu, 01",
        "GUARDED, c1c, 02",
        "GUARDED, cuu, 012",
        "GUARDED, cu-, 01",
        "STRICT, cc-, 01",
        "STRICT, ucc, 012"
    })
    void aQuorumOfCleanGrantsCountsAloneElseAllDo(Takeover takeover, String grants, String counted) {
        assertThat(rule(takeover, grants).counted(grants(grants))).isEqualTo(nodes(counted));
    }

    @ParameterizedTest(name = "{0}: {1} waits {2}")
    @CsvSource({
        "GUARDED, uuu, 1000",
        "GUARDED, cu-, 1000",
        "GUARDED, c5u, 500",
        "GUARDED, 25-, 500",
        "GUARDED, 258, 500",
        "GUARDED, 2uu, 1000",
        "GUARDED, u, 1000",
        "GUARDED, 0, 0",
        "GUARDED, 2c7uu, 700",
        "STRICT, ccc, 1000",
        "STRICT, 123, 1000"
    })
    void theWaitEndsWhenAQuorumIsClean(Takeover takeover, String grants, long expected) {
        OptionalLong end = rule(takeover, grants).waitEnd(grants(grants), () -> NOW);

        assertThat(end.orElseThrow() - NOW).isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}: after a wait, of {1} count {2}")
    @CsvSource({"GUARDED, 258, 01", "GUARDED, c5u, 01", "GUARDED, 255, 012", "GUARDED, 2uu, 012", "STRICT, c5u, 012"})
    void aShortenedWaitCountsOnlyTheGrantsThatAreCleanAtItsEnd(Takeover takeover, String grants, String counted) {
        TakeoverRule rule = rule(takeover, grants);
        long end = rule.waitEnd(grants(grants), () -> NOW).orElseThrow();

        assertThat(rule.countedAt(grants(grants), end)).isEqualTo(nodes(counted));
    }

    private static long unasked() {
        throw new AssertionError("no time is needed where there is no wait");
    }

    @Test
    void cleanQuorumsAndClassicNeedNoWait() {
        assertThat(rule(Takeover.GUARDED, "cuc").waitEnd(grants("cuc"), TakeoverRuleTest::unasked))
                .isEmpty();
        assertThat(rule(Takeover.CLASSIC, "uu-").waitEnd(grants("uu-"), TakeoverRuleTest::unasked))
                .isEmpty();
    }
}
