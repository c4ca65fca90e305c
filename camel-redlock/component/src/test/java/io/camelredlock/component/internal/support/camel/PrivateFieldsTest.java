// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.camel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.camelredlock.component.internal.support.options.CapturedLog;
import org.apache.camel.Consumer;
import org.apache.camel.support.DefaultConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("captures the log")
final class PrivateFieldsTest {

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    @Test
    void aFieldOfAnotherTypeIsNotRead() {
        record Policy(int namespace) {}

        assertThat(PrivateFields.read(new Policy(7), "namespace", int.class)).isEqualTo(7);
        assertThat(PrivateFields.read(new Policy(7), "namespace", String.class)).isNull();
    }

    @Test
    void warnsOnceOfAnUnreadableField() {
        for (int time = 0; time < 2; time++) {
            assertThat(PrivateFields.read(this, "delegatedConsumer", Consumer.class))
                    .isNull();
        }

        assertThat(log.text()).contains("delegatedConsumer").containsOnlyOnce("WARN");
    }

    @Test
    void aMissingFieldIsRefused() {
        assertThatIllegalStateException()
                .isThrownBy(() -> PrivateFields.require("route 'orders'", DefaultConsumer.class, "renamed"))
                .withMessageContainingAll("renamed", "DefaultConsumer", "route 'orders'");
    }
}
