// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Resource;
import io.camelredlock.core.internal.lease.HandoverTicket.Held;
import io.camelredlock.core.internal.lease.HandoverTicket.Share;
import io.camelredlock.core.internal.round.TokenGenerator;
import io.camelredlock.core.spi.Incarnation;
import io.camelredlock.core.spi.Token;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The encoding of a hand-over string. */
class HandoverTicketTest {

    private static final Token FIRST = TokenGenerator.next(new Random(1));
    private static final Token SECOND = TokenGenerator.next(new Random(2));

    private static final HandoverTicket HANDOVER = new HandoverTicket(
            List.of(new Held(Resource.lock("Größe {1}: 5/7?"), 1L << 52), new Held(Resource.leadership("orders"), 0)),
            10_000,
            List.of(
                    new Share("redis-1:6379", 1, true, new Incarnation("x:run:data:7", "run", "data"), List.of(FIRST)),
                    new Share("[::1]:6379", 3, false, Incarnation.UNKNOWN, List.of(FIRST, SECOND))));

    @Test
    void encodingAndDecodingAgree() {
        assertThat(HandoverTicket.decode(HANDOVER.encode())).isEqualTo(HANDOVER);
        assertThat(HandoverTicket.decode(" " + HANDOVER.encode() + "\n")).isEqualTo(HANDOVER);
    }

    @Test
    void anAdopterNeedsOneOfTheGiversNodeLists() {
        assertThat(HANDOVER.isOfNodes(Set.of("redis-1:6379", "[::1]:6379"))).isTrue();
        assertThat(HANDOVER.isOfNodes(Set.of("[::1]:6379"))).isTrue();
        assertThat(HANDOVER.isOfNodes(Set.of("redis-1:6379"))).isFalse();
        assertThat(HANDOVER.isOfNodes(Set.of("redis-1:6379", "[::1]:6379", "redis-3:6379")))
                .isFalse();
    }

    @Test
    void usesOnlyCharactersThatAnyHeaderCanCarry() {
        assertThat(HANDOVER.encode()).matches("[A-Za-z0-9._-]+").hasSizeLessThan(500);
    }

    @Test
    void toStringHidesTheTokens() {
        assertThat(HANDOVER.toString())
                .contains("orders")
                .doesNotContain(FIRST.value())
                .doesNotContain(SECOND.value());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "true", "redlock2.AAAA", "REDLOCK1.AAAA"})
    void refusesOtherTextWithoutQuotingIt(String text) {
        assertThatThrownBy(() -> HandoverTicket.decode(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("this is no hand-over string: those begin with redlock1.");
    }

    @Test
    void anyDamageIsDetected() {
        String whole = HANDOVER.encode();
        for (int i = "redlock1.".length(); i < whole.length(); i++) {
            String cut = whole.substring(0, i);
            String changed = cut + (whole.charAt(i) == 'A' ? 'B' : 'A') + whole.substring(i + 1);
            for (String damaged : List.of(cut, changed, changed + "AAAA", whole + "AAAA")) {
                assertThatThrownBy(() -> HandoverTicket.decode(damaged))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining("damaged");
            }
        }
    }

    @Test
    void anyNumberOfResourcesCanBeHandedOver() {
        List<HandoverTicket.Held> many = IntStream.range(0, 200)
                .mapToObj(i -> new HandoverTicket.Held(Resource.lock(i + "x".repeat(1_000)), i))
                .toList();
        HandoverTicket large = new HandoverTicket(many, 3_000, List.of());

        assertThat(HandoverTicket.decode(large.encode())).isEqualTo(large);
    }
}
