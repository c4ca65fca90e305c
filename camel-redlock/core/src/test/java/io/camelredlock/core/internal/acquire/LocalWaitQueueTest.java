// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Crowds of waiters in one engine. */
class LocalWaitQueueTest {

    private static final int CROWD = 20_000;

    @Test
    void waitersThatEndWithinTheirTurnsDoNotOverflowTheStack() {
        LocalWaitQueue queue = new LocalWaitQueue();
        List<Resource> orders = List.of(Resource.lock("orders"));
        List<LocalWaitQueue.Turn> turns = new ArrayList<>();
        List<Integer> served = new ArrayList<>();
        IntStream.range(0, CROWD)
                .forEach(number -> turns.add(streak -> {
                    served.add(number);
                    queue.leave(orders, turns.get(number), () -> null);
                }));
        turns.forEach(turn -> queue.join(orders, turn));

        turns.get(0).begin(null);

        assertThat(served).hasSize(CROWD).isSorted();
    }
}
