// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual.shop;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;

/** The report does not wait for its lock, so a takeover wait would fail the test. */
@SpringBootTest(properties = "camel.cluster.redlock.nodes=embedded")
@DirtiesContext
@Tag("thorough")
class EmbeddedShopIT {

    @Test
    void writesTheReport(@Autowired NightlyReport report) throws Exception {
        report.run();

        assertThat(report.written()).isEqualTo(1);
    }
}
