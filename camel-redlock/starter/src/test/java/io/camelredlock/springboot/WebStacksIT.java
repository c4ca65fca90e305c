// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.springboot.ActuatorClient.Reply;
import io.camelredlock.testkit.RedisNodes;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The endpoint works on each of Spring Boot's web stacks, and either checks the path or says that it cannot. */
@Tag("slow")
@Tag("lengthy")
@Tag("camel-contract")
final class WebStacksIT {

    private static final String ADVICE = "Protect the whole endpoint with one rule";
    private static final Map<String, String> ORDERS = Map.of("name", "orders");

    @AutoClose
    private final RedisNodes redis = RedisNodes.start(1);

    @ParameterizedTest(name = "{0}")
    @CsvSource({"MVC on a management port, webflux|jersey, true", "MVC beside Jersey, webflux, false"})
    void springMvcRefusesARequestThatContradictsItsPath(String stack, String absent, boolean hasManagementPort)
            throws Exception {
        try (WebMember member = start(absent, hasManagementPort)) {
            ActuatorClient operator = member.endpoint();

            assertThat(List.of(
                            operator.post("/pauseStatus", Map.of("operation", "disable", "name", "orders")),
                            operator.post("/pauseStatus?operation=disable", ORDERS),
                            operator.post("/enable?operation=disable&operation=enable", ORDERS),
                            operator.post("/disable?member=another", ORDERS),
                            operator.get("/pauseStatus?operation=locks")))
                    .extracting(Reply::status)
                    .containsOnly(400);

            assertWorks(operator);
            assertThat(member.log).as(stack).noneMatch(line -> line.contains(ADVICE));
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "WebFlux, webmvc|jersey, reactive, false",
        "WebFlux beside the jar of MVC, jersey, reactive, true",
        "Jersey, webmvc|webflux, servlet, false",
        "Jersey on a management port, webmvc|webflux, servlet, true"
    })
    void theOtherStacksWorkAndAdviseOneRule(String stack, String absent, String type, boolean hasManagementPort)
            throws Exception {
        try (WebMember member = start(absent, hasManagementPort, "spring.main.web-application-type=" + type)) {
            assertWorks(member.endpoint());

            assertThat(member.log)
                    .as(stack)
                    .filteredOn(line -> line.contains(ADVICE))
                    .hasSize(1);
        }
    }

    @Test
    void withoutActionsTheStartIsSilent() throws Exception {
        try (WebMember member = start("webmvc|jersey", false, "management.endpoint.redlock.allow-actions=false")) {
            assertThat(member.endpoint().post("/disable", ORDERS).status()).isEqualTo(403);

            assertThat(member.log).noneMatch(line -> line.contains(ADVICE));
        }
    }

    private static void assertWorks(ActuatorClient operator) throws Exception {
        await().atMost(PATIENCE)
                .until(() -> "leader".equals(operator.namespace().get("role")));
        await().atMost(PATIENCE)
                .until(() -> "active"
                        .equals(operator.get("/pauseStatus?name=orders").json().get("state")));
        assertThat(operator.post("/disable", ORDERS).status()).isEqualTo(200);
        await().atMost(PATIENCE)
                .until(() -> "disabled".equals(operator.namespace().get("role")));
    }

    private WebMember start(String absent, boolean hasManagementPort, String... properties) {
        return new WebMember(redis, WebMember.classPathWithout("security|" + absent), hasManagementPort, properties);
    }
}
