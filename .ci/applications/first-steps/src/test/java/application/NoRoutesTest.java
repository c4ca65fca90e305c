// SPDX-License-Identifier: Apache-2.0
package application;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import org.apache.camel.CamelContext;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

/** Checks what src-docs/start/shedlock.md#what-the-starter-adds says. */
@SpringBootTest
class NoRoutesTest {

    @Test
    void camelStartsEmpty(@Autowired CamelContext camel) {
        assertThat(camel.isStarted()).isTrue();
        assertThat(camel.getRoutes()).isEmpty();
        assertThat(camel.getEndpoints()).isEmpty();
        assertThat(camel.getComponentNames()).isSubsetOf("redlock", "spring-event");
        assertThat(ManagementFactory.getPlatformMBeanServer().getDomains()).doesNotContain("org.apache.camel");
        assertThat(Thread.getAllStackTraces().keySet())
                .map(Thread::getName)
                .filteredOn(name -> name.startsWith("Camel"))
                .allSatisfy(name -> assertThat(name).containsIgnoringCase("redlock"));
    }
}
