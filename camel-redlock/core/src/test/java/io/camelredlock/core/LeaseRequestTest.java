// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Every lock needs a request, so one that cannot be created never reaches Redis. */
final class LeaseRequestTest {

    @Test
    void aLockTakesAtMostTenThousandNames() {
        assertThat(request(IntStream.range(0, 10_000)).resources()).hasSize(10_000);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> request(IntStream.range(0, 10_001)))
                .withMessageContainingAll("10000", "10001", "in parts")
                .withMessageNotContaining("account-");
    }

    @Test
    void aRepeatedNameCountsOnce() {
        assertThat(request(IntStream.range(0, 20_000).map(id -> id % 3)).resources())
                .hasSize(3);
    }

    @Test
    void onlyALockDropsTheWhiteSpaceAtTheEndOfItsName() {
        assertThat(LeaseRequest.of(RedlockOptions.defaults(), " a", " a \r", " a\u2003")
                        .resources())
                .containsExactly(new Resource(Resource.Space.LOCK, " a"));
        assertThat(new Resource(Resource.Space.ONCE, "a ").name()).isEqualTo("a ");
    }

    private static LeaseRequest request(IntStream ids) {
        return LeaseRequest.of(
                RedlockOptions.defaults(), ids.mapToObj(id -> "account-" + id).toArray(String[]::new));
    }
}
