// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.internal.round.TokenGenerator;
import io.camelredlock.core.internal.time.LeaseValidity;
import io.camelredlock.core.spi.Token;
import java.time.Duration;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Defaults follow from the ttl; contradictions are refused with the option, the value and the rule. */
class RedlockOptionsTest {

    private static Arguments refused(String message, UnaryOperator<RedlockOptionsBuilder> change) {
        return Arguments.of(message, change);
    }

    static Stream<Arguments> contradictions() {
        return Stream.of(
                refused("ttl PT0S must be at least PT0.1S", b -> b.ttl(Duration.ZERO)),
                refused("ttl PT0.099S must be at least PT0.1S", b -> b.ttl(Duration.ofMillis(99))),
                refused("ttl PT-1S must be at least", b -> b.ttl(Duration.ofSeconds(-1))),
                refused(
                        "maxTtl PT876000H1S must be at most the limit",
                        b -> b.ttl(Duration.ofDays(36_500).plusSeconds(1))),
                refused("ttl PT10S must be at most maxTtl, PT5S", b -> b.maxTtl(Duration.ofSeconds(5))),
                refused("driftFactor 5.0E-4 must lie in [0.001, 0.5)", b -> b.driftFactor(0.0005)),
                refused("driftFactor 0.5 must lie in", b -> b.driftFactor(0.5)),
                refused("driftFactor NaN must lie in", b -> b.driftFactor(Double.NaN)),
                refused(
                        "ttl PT1S must be at least 5 times the drift margin PT1.002S",
                        b -> b.ttl(Duration.ofSeconds(1)).maxTtl(Duration.ofSeconds(100))),
                refused(
                        "nodeTimeout PT3S must be at most a quarter of ttl, PT2.5S",
                        b -> b.nodeTimeout(Duration.ofSeconds(3))),
                refused("nodeTimeout PT0S must be at least", b -> b.nodeTimeout(Duration.ZERO)),
                refused("timeout PT-0.001S must be at least PT0S", b -> b.timeout(Duration.ofMillis(-1))),
                refused("retryDelay PT0S must be at least PT0.001S", b -> b.retryDelay(Duration.ZERO)),
                refused("retryJitter PT-0.001S must be at least PT0S", b -> b.retryJitter(Duration.ofMillis(-1))),
                refused("retryCount -2 must be 0 or more, or -1", b -> b.retryCount(-2)),
                refused("extendPeriod PT0S must be at least", b -> b.extendPeriod(Duration.ZERO)),
                refused(
                        "extendPeriod PT9.999S and stepDownMargin PT2S leave too little of ttl PT10S",
                        b -> b.extendPeriod(Duration.ofMillis(9999))),
                refused("leave too little of ttl PT10S", b -> b.stepDownMargin(Duration.ofSeconds(5))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("contradictions")
    void contradictionsAreRefusedByName(String message, UnaryOperator<RedlockOptionsBuilder> change) {
        assertThatThrownBy(() -> change.apply(RedlockOptions.builder()).build())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest(name = "ttl {0} ms: a vote may take {1} ms, extended every {2} ms, margin {3} ms")
    @CsvSource({"100,25,25,20", "500,50,125,100", "3000,150,750,600", "10000,500,2500,2000", "60000,500,15000,12000"})
    void defaultsFollowFromTheTtl(long ttl, long nodeTimeout, long extendPeriod, long margin) {
        RedlockOptions options =
                RedlockOptions.builder().ttl(Duration.ofMillis(ttl)).build();

        assertThat(options.nodeTimeout()).hasMillis(nodeTimeout);
        assertThat(options.extendPeriod()).hasMillis(extendPeriod);
        assertThat(options.stepDownMargin()).hasMillis(margin);
        assertThat(options.maxTtl()).hasMillis(ttl);
    }

    @Test
    void driftIsAPartOfTheLongestTtlAndTwoMilliseconds() {
        assertThat(RedlockOptions.defaults().drift()).hasMillis(102);
    }

    @ParameterizedTest(name = "ttl {0} ms: {1} ms are given up, a reply may take {2} µs")
    @CsvSource({"100, 12, 2500", "1000, 12, 2500", "2000, 22, 5000"})
    void aShortTtlGetsTheMinimumDrift(long ttl, long drift, long replyMicros) {
        RedlockOptions options =
                RedlockOptions.builder().ttl(Duration.ofMillis(ttl)).build();

        assertThat(options.drift()).hasMillis(drift);
        assertThat(options.slowestLook()).hasNanos(replyMicros * 1000);
    }

    @Test
    void theLongestTtlDoesNotOverflow() {
        RedlockOptions options =
                RedlockOptions.builder().ttl(Duration.ofDays(36_500)).build();

        assertThat(new LeaseValidity(options.ttl(), options.drift()).deadline(0))
                .isPositive();
    }

    private static final Duration ENDLESS = Duration.ofSeconds(Long.MAX_VALUE);
    private static final Duration SHORTEST = Duration.ofSeconds(Long.MIN_VALUE);

    static Stream<UnaryOperator<RedlockOptionsBuilder>> endlessPauses() {
        return Stream.of(b -> b.timeout(ENDLESS), b -> b.retryDelay(ENDLESS), b -> b.retryJitter(ENDLESS));
    }

    @ParameterizedTest
    @MethodSource("endlessPauses")
    void hugeDurationsAreCapped(UnaryOperator<RedlockOptionsBuilder> change) {
        RedlockOptions options = change.apply(RedlockOptions.builder()).build();

        Duration sum = options.timeout().plus(options.retryDelay()).plus(options.retryJitter());
        assertThat(sum.toNanos()).isGreaterThanOrEqualTo(Duration.ofDays(36_500).toNanos());
    }

    static Stream<Arguments> endlessTimes() {
        return Stream.of(ENDLESS, SHORTEST)
                .flatMap(value -> Stream.of(
                        refused("ttl", b -> b.ttl(value).maxTtl(Duration.ofSeconds(10))),
                        refused("maxTtl", b -> b.maxTtl(value)),
                        refused("previousMaxTtl", b -> b.previousMaxTtl(value)),
                        refused("nodeTimeout", b -> b.nodeTimeout(value)),
                        refused("extendPeriod", b -> b.extendPeriod(value)),
                        refused("stepDownMargin", b -> b.stepDownMargin(value))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("endlessTimes")
    void invalidHugeDurationsAreRefusedByName(String option, UnaryOperator<RedlockOptionsBuilder> change) {
        assertThatThrownBy(() -> change.apply(RedlockOptions.builder()).build())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(option);
    }

    @Test
    void aRequestMayBeForEver() {
        LeaseRequest request = LeaseRequest.of(RedlockOptions.defaults(), "orders")
                .timeout(ENDLESS)
                .maxHold(ENDLESS)
                .ttl(ENDLESS);

        assertThat(request.timeout()).isEqualTo(LeaseRequest.FOREVER);
        assertThat(request.maxHold()).isEqualTo(LeaseRequest.FOREVER);
        assertThat(request.ttl()).isEqualTo(LeaseRequest.FOREVER);
        assertThatThrownBy(() -> request.timeout(SHORTEST)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void noTwoEnginesShareAMemberIdWhateverIsConfigured() {
        RedlockOptions options = RedlockOptions.builder().memberId("same").build();

        String one = options.withUniqueMemberId().memberId();
        String other = options.withUniqueMemberId().memberId();

        assertThat(one).startsWith("same-").isNotEqualTo(other);
    }

    @ParameterizedTest
    @CsvSource({"'',blank", "'  ',blank"})
    void namesAreCheckedBeforeAnythingIsSent(String name, String message) {
        assertThatThrownBy(() -> Resource.lock(name)).hasMessageContaining(message);
        assertThatThrownBy(() -> Resource.lock("ä".repeat(513)))
                .hasMessageContaining("1026 bytes")
                .hasMessageContaining("1024");
    }

    @ParameterizedTest
    @CsvSource({"4999, 4999", "5000, 20000", "10000, 20000", "20000, 20000", "20001, 20001"})
    void withoutMaxTtlTheWaitCoversMixedTtls(long ttlMillis, long longestMillis) {
        Duration ttl = Duration.ofMillis(ttlMillis);
        RedlockOptions unset = RedlockOptions.builder().ttl(ttl).build();
        RedlockOptions set = RedlockOptions.builder().ttl(ttl).maxTtl(ttl).build();
        RedlockOptions strict =
                RedlockOptions.builder().ttl(ttl).takeover(Takeover.STRICT).build();

        assertThat(unset.withUniqueMemberId().longestMaxTtl()).hasMillis(longestMillis);
        assertThat(unset.maxTtl()).isEqualTo(ttl);
        assertThat(unset.drift()).isEqualTo(set.drift());
        assertThat(set.longestMaxTtl()).isEqualTo(ttl);
        assertThat(strict.longestMaxTtl()).isEqualTo(ttl);
    }

    @Test
    void tokensAreHiddenWhereverTheyArePrinted() {
        Token token = TokenGenerator.next(new java.util.Random(1));

        assertThat(token.value()).hasSize(32);
        assertThat(token.toString()).doesNotContain(token.value());
    }
}
