// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Answer;
import io.camelredlock.core.Node;
import io.camelredlock.core.Outcome;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Takeover;
import io.camelredlock.jedis.JedisNodes;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.fixture.Conversation;
import io.camelredlock.jedis.internal.script.NodeSettings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BatchRehearsalTest {

    @ParameterizedTest
    @CsvSource({"GUARDED,true,GRANTED", "CLASSIC,true,GRANTED", "CLASSIC,false,OK"})
    void theRehearsalNeedsNoServer(Takeover takeover, boolean fencing, Outcome acquired) {
        JedisOptions jedis =
                JedisOptions.builder().nodes("never-contacted:6379").build();
        RedlockOptions engine =
                RedlockOptions.builder().takeover(takeover).fencing(fencing).build();
        Node unstarted = JedisNodes.create(jedis, engine, task -> {}, Conversation.TICKER)
                .get(0);
        NodeSettings settings = new NodeSettings(jedis, engine, task -> {}, Conversation.TICKER);

        assertThat(BatchRehearsal.play(settings, unstarted))
                .extracting(Answer::outcome)
                .containsExactly(acquired, Outcome.OK);
    }
}
