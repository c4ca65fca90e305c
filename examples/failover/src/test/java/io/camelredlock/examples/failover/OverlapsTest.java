// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.examples.failover.Ledger.Tick;
import io.camelredlock.examples.failover.Recording.Term;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OverlapsTest {

    @ParameterizedTest
    @CsvSource({"B, 100, 0", "B, 99, 1", "A, 50, 0"})
    void termsOfTwoMembersMustNotIntersect(String member, long from, int overlaps) {
        List<Term> terms = List.of(new Term("A", 1, 0, 100), new Term(member, 2, from, 200));

        assertThat(Overlaps.find(terms, List.of())).hasSize(overlaps);
    }

    @Test
    void comparesAllPairsOfTerms() {
        List<Term> terms = List.of(new Term("A", 1, 0, 500), new Term("B", 2, 100, 200), new Term("C", 3, 300, 400));

        assertThat(Overlaps.find(terms, List.of()))
                .hasSize(2)
                .first()
                .asString()
                .contains("A and B");
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 0"})
    void aStaleTickIsAnOverlapIfAccepted(boolean accepted, int overlaps) {
        Tick stale = new Tick(2, "A", 1, accepted);
        List<Tick> ticks =
                List.of(new Tick(0, "A", 1, true), new Tick(1, "B", 2, true), stale, new Tick(3, "A", 3, true));

        assertThat(Overlaps.stale(ticks)).containsExactly(stale);
        assertThat(Overlaps.find(List.of(), ticks)).hasSize(overlaps);
    }
}
