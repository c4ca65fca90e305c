// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.fixture.TwoMembers;
import org.apache.camel.support.DefaultExchangeHolder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.util.SerializationUtils;

/** The receiver of an exchange that JMS or Netty has serialized needs no class of ours. */
@Tag("camel-contract")
final class TransferredExchangeIT extends TwoMembers {

    @Test
    void aGuardedPartCarriesNoClassOfOurs() throws Exception {
        a.route(TestRoutes.of(r -> r.from("master:orders:timer:t?delay=0&repeatCount=1")
                        .setBody(r.constant("an order"))
                        .multicast()
                        .process(part -> journal.write(new String(
                                SerializationUtils.serialize(DefaultExchangeHolder.marshal(part, true, true)),
                                ISO_8859_1)))))
                .start();

        await().until(() -> !journal.entries().isEmpty());
        assertThat(journal.entries().get(0))
                .contains("an order", "CamelMulticastIndex")
                .doesNotContain("io.camelredlock");
    }
}
