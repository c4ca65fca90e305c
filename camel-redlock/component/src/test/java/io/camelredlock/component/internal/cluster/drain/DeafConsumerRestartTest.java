// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.drain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.apache.camel.catalog.CamelCatalog;
import org.apache.camel.catalog.DefaultCamelCatalog;
import org.junit.jupiter.api.Test;

final class DeafConsumerRestartTest {

    @Test
    void theKindsAreThePackagesOfCamelsComponents() {
        CamelCatalog catalog = new DefaultCamelCatalog();

        assertThat(Stream.of("google-pubsub", "azure-eventhubs", "azure-servicebus"))
                .zipSatisfy(
                        DeafConsumerRestart.KINDS,
                        (scheme, kind) -> assertThat(
                                        catalog.componentModel(scheme).getJavaType())
                                .matches("org.apache.camel.component." + kind + "\\.\\w+"));
    }
}
