// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.fixture.Conversation;
import io.camelredlock.jedis.fixture.Engines;
import java.util.ServiceConfigurationError;
import org.junit.jupiter.api.Test;

final class CredentialsSourceTest {

    @Test
    void anErrorOfTheProviderIsReportedWithoutItsMessage() {
        JedisOptions options = JedisOptions.builder()
                .nodes("unused:6379")
                .credentialsProvider(() -> {
                    throw new ServiceConfigurationError("token=secret");
                })
                .build();
        CredentialsSource source = new CredentialsSource(options, Conversation::onNewThread, Conversation.TICKER);
        try {
            Engines.await()
                    .untilAsserted(() -> assertThatThrownBy(source::fetch)
                            .hasMessageContaining("ServiceConfigurationError")
                            .hasMessageNotContaining("secret"));
        } finally {
            source.close();
        }
    }
}
