// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.camel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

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
    void thisReleaseOfCamelHasEachListedField() {
        assertThatNoException().isThrownBy(PrivateFields::requireAll);
    }

    @Test
    void aMissingFieldIsRefusedUnlessItsLibraryIsAbsent() {
        String list = """
                [{"name": "%s", "fields": [{"name": "renamed"}]}]""";

        assertThatNoException().isThrownBy(() -> PrivateFields.require(list.formatted("org.example.Absent")));
        assertThatIllegalStateException()
                .isThrownBy(() -> PrivateFields.require(list.formatted("org.apache.camel.support.DefaultConsumer")))
                .withMessageContainingAll("renamed", "DefaultConsumer");
    }
}
