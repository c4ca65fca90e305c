// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.fitness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ErrorTextTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Cannot reach ftp://shop:hunter2@host/in",
                "Cannot reach amqp://shop:a@hunter2/b@host/in",
                "No suitable driver for jdbc:postgresql://host/shop?user=a&password=hunter2",
                "No suitable driver for jdbc:sqlserver://host;PWD={a; hunter2}",
                "No suitable driver for jdbc:oracle:thin:shop/hunter2@host:1521",
                "403 from https://host/blob?sv=1&sig=hunter2",
                "host refused PlainLoginModule required password=\"my hunter2\";",
                "host refused {\"client_secret\": \"hunter2\"}",
                "host refused Authorization: Basic hunter2"
            })
    void masksTheSecretsThatClientsQuote(String message) {
        Exception error = new IllegalStateException(message, new IOException(message));

        assertThat(ErrorText.of(message, error, "sql:select"))
                .contains("host", "IllegalStateException", "IOException")
                .doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"RAW(hunter&2)", "hunter%262"})
    void masksTheSecretsOfTheRouteWhereverTheyStand(String option) {
        assertThat(ErrorText.of("530 'hunter&2' is wrong", null, "ftp://host?password=" + option + "&delay=530"))
                .isEqualTo("530 'xxxxxx' is wrong");
    }

    @Test
    void writesOneShortLineEvenForARingOfCauses() {
        Exception first = new IOException("two\nlines" + "x".repeat(100_000));
        first.initCause(new IOException("refused", first));

        assertThat(ErrorText.of("its last poll failed", first, "sql:select"))
                .hasLineCount(1)
                .hasSizeLessThan(700)
                .contains("refused");
    }
}
