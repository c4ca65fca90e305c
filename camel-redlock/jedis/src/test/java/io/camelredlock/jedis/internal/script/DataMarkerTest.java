// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.spi.Incarnation;
import io.camelredlock.jedis.internal.connection.NodeInfo;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which markers a member accepts if the server hides ids from it (S-T9). Redis writes 0 for an id that it lacks. */
final class DataMarkerTest {

    @ParameterizedTest
    @CsvSource({
        "hidden, 0, m:run:stream:1, true",
        "hidden, stream, m:run:stream:1, true",
        "run, 0, m:run:stream:1, true",
        "hidden, 0, m:hidden:hidden:1, true",
        "run, stream, m:hidden:hidden:1, false",
        "hidden, other, m:run:stream:1, false",
        "other, 0, m:run:stream:1, false",
        "hidden, 0, m:::1, false",
        "hidden, 0, '', false"
    })
    void onlyVisibleIdsMustMatch(String runId, String replicationId, String marker, boolean isAccepted) {
        String info = "master_replid:" + replicationId + "\r\nmaster_replid2:0\r\n";

        Incarnation data =
                DataMarker.ofHiding(runId, NodeInfo.of(List.of(info.getBytes(StandardCharsets.UTF_8))), marker);

        assertThat(data.isKnown()).isTrue();
        assertThat(data.isMarked()).isEqualTo(isAccepted);
    }
}
