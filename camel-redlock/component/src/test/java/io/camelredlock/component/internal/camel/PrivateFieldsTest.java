// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.camel;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.internal.options.CapturedLog;
import org.apache.camel.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("captures the log")
final class PrivateFieldsTest {

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    @Test
    void aFieldOfAnotherTypeIsUnknown() {
        record Policy(int namespace) {}

        assertThat(PrivateFields.read(new Policy(7), "namespace", int.class)).isEqualTo(7);
        assertThat(PrivateFields.read(new Policy(7), "namespace", String.class)).isSameAs(PrivateFields.UNKNOWN);
    }

    @Test
    void warnsOnceOfAnUnreadableFieldAndSaysWhatStopsWorking() {
        for (int time = 0; time < 2; time++) {
            assertThat(PrivateFields.read(this, "delegatedConsumer", Consumer.class))
                    .isSameAs(PrivateFields.UNKNOWN);
        }

        assertThat(log.text())
                .contains("WARN")
                .containsOnlyOnce("master: routes cannot finish their running exchanges");
    }

    @Test
    void theOwnerOfAListenerDecidesWhatStopsWorking() {
        PrivateFields.read(new ClusteredRoutePolicy.Listener(), "this$0", Object.class);
        assertThat(log.text())
                .contains("ClusteredRoutePolicy may run beside the next leader")
                .doesNotContain("master:");

        PrivateFields.read(new MasterConsumer.Listener(), "this$0", Object.class);
        assertThat(log.text()).contains("master: routes start a second after");
    }

    private interface ClusteredRoutePolicy {
        record Listener() {}
    }

    private interface MasterConsumer {
        record Listener() {}
    }
}
