// SPDX-License-Identifier: Apache-2.0
package application;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.concurrent.TimeUnit;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.NotifyBuilder;
import org.junit.jupiter.api.Test;

@QuarkusTest
class InboxTest {

    @Inject
    ProducerTemplate template;

    @Test
    void theLeaderImportsAFile() {
        NotifyBuilder imported = new NotifyBuilder(template.getCamelContext())
                .fromRoute("inbox")
                .whenCompleted(1)
                .create();

        template.sendBody("file:{{inbox}}", "order 7");

        assertTrue(imported.matches(60, TimeUnit.SECONDS));
    }
}
