// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.apache.camel.CamelContext;
import org.apache.camel.impl.DefaultCamelContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.actuate.autoconfigure.beans.BeansEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.jmx.JmxEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointAutoConfiguration;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.InvocationContext;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.AbstractDiscoveredOperation;
import org.springframework.boot.actuate.endpoint.annotation.DiscoveredEndpoint;
import org.springframework.boot.actuate.endpoint.web.AdditionalPathsMapper;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.WebEndpointsSupplier;
import org.springframework.boot.actuate.endpoint.web.WebOperation;
import org.springframework.boot.actuate.endpoint.web.WebServerNamespace;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpointDiscoverer;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.DispatcherServlet;

/** Which applications get fixed paths, and what else they keep. {@link WebStacksIT} sends the requests. */
@Tag("camel-contract")
final class FixedPathsTest {

    private final WebApplicationContextRunner application = new WebApplicationContextRunner()
            .withBean(CamelContext.class, DefaultCamelContext::new)
            .withPropertyValues("management.endpoints.web.exposure.include=redlock,beans")
            .withConfiguration(AutoConfigurations.of(
                    EndpointAutoConfiguration.class,
                    WebEndpointAutoConfiguration.class,
                    BeansEndpointAutoConfiguration.class,
                    RedlockEndpointAutoConfiguration.class,
                    FixedPathsAutoConfiguration.class));

    @Test
    void onlyOurEndpointChanges() {
        application.run(spring -> {
            assertThat(operations(spring))
                    .allMatch(AbstractDiscoveredOperation.class::isInstance)
                    .extracting(operation -> operation.getRequestPredicate().getPath())
                    .contains("beans", "redlock", "redlock/{operation:pauseStatus}", "redlock/{operation:relay}");
            assertThat(spring.getBean(WebEndpointsSupplier.class).getEndpoints())
                    .hasSize(2);
        });
    }

    @Test
    void theOnlySupplierKeepsItsNameAndItsType() {
        application.run(spring -> assertThat(spring.getBeanProvider(WebEndpointsSupplier.class))
                .containsExactly(spring.getBean("webEndpointDiscoverer", WebEndpointDiscoverer.class)));
    }

    @Test
    void springMvcOnAManagementPortGetsPlainPathsBesideJersey() {
        application
                .withPropertyValues("management.server.port=0")
                .run(spring -> assertThat(operations(spring))
                        .extracting(operation -> operation.getRequestPredicate().getPath())
                        .contains("redlock/pauseStatus"));
    }

    @Test
    void toolsStillFindTheBeanOfTheEndpoint() {
        application.run(
                spring -> assertThat(spring.getBean(WebEndpointsSupplier.class).getEndpoints())
                        .<DiscoveredEndpoint<?>>map(endpoint -> (DiscoveredEndpoint<?>) endpoint)
                        .allMatch(endpoint -> endpoint.wasDiscoveredBy(WebEndpointDiscoverer.class))
                        .map(DiscoveredEndpoint::getEndpointBean)
                        .contains(spring.getBean(RedlockActuatorEndpoint.class)));
    }

    @Test
    void jmxAndAdditionalPathsStay() {
        MBeanServer jmx = MBeanServerFactory.newMBeanServer();
        application
                .withBean(AdditionalPathsMapper.class, () -> (id, server) -> List.of("/more-" + id))
                .withBean(MBeanServer.class, () -> jmx)
                .withConfiguration(AutoConfigurations.of(JmxEndpointAutoConfiguration.class))
                .withPropertyValues("spring.jmx.enabled=true", "management.endpoints.jmx.exposure.include=*")
                .run(spring -> {
                    assertThat(jmx.queryNames(new ObjectName("org.springframework.boot:*"), null))
                            .extracting(name -> name.getKeyProperty("name"))
                            .containsExactly("Beans");
                    assertThat(spring.getBean(PathMappedEndpoints.class)
                                    .getAdditionalPaths(WebServerNamespace.SERVER, EndpointId.of("redlock")))
                            .containsExactly("/more-redlock");
                });
    }

    @Test
    void nothingChangesOnSpringMvc() {
        application.withBean(DispatcherServlet.class).run(FixedPathsTest::assertUnchanged);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "management.endpoints.web.exposure.include=beans",
                "management.endpoints.web.exposure.exclude=redlock",
                "management.endpoint.redlock.access=NONE"
            })
    void nothingChangesWhereTheEndpointIsNotExposed(String setting) {
        application.withPropertyValues(setting).run(FixedPathsTest::assertUnchanged);
    }

    @Test
    void theSupplierOfAnApplicationStays() {
        application.withUserConfiguration(OwnSupplier.class).run(FixedPathsTest::assertUnchanged);
    }

    @Test
    void theSupplierOfALibraryStays() {
        application
                .withConfiguration(AutoConfigurations.of(Library.class))
                .run(spring -> assertThat(spring.getBean(WebEndpointsSupplier.class))
                        .isSameAs(spring.getBean("endpointsOfLibrary")));
    }

    /** Its supplier has no fixed paths, and no Spring MVC shows the path of the request. */
    @Test
    void anOperationWhosePathNobodyHasCheckedIsRefused() {
        application.withUserConfiguration(OwnSupplier.class).run(spring -> {
            InvocationContext request = new InvocationContext(SecurityContext.NONE, Map.of("operation", "locks"));

            assertThat(operations(spring))
                    .filteredOn(operation ->
                            operation.getRequestPredicate().getPath().equals("redlock/{operation}"))
                    .map(operation -> Objects.requireNonNull(((WebEndpointResponse<?>) operation.invoke(request)))
                            .getStatus())
                    .containsExactly(400, 400);
        });
    }

    @Test
    void aHandMadeDispatcherMayServeTheFixedPaths() {
        application.withPropertyValues("management.server.port=0").run(spring -> {
            WebOperation locks = operations(spring).stream()
                    .filter(operation ->
                            operation.getRequestPredicate().getPath().equals("redlock/locks"))
                    .filter(operation -> operation.getType() == OperationType.READ)
                    .findFirst()
                    .orElseThrow();
            MockMvc mvc = MockMvcBuilders.standaloneSetup(new HandMade(locks)).build();

            assertThat(mvc.perform(get("/redlock/locks"))
                            .andReturn()
                            .getResponse()
                            .getContentAsString())
                    .isNotEmpty()
                    .doesNotContain("The path alone");
            assertThat(mvc.perform(get("/redlock/locks?operation=holder"))
                            .andReturn()
                            .getResponse()
                            .getContentAsString())
                    .contains("The path alone");
        });
    }

    @RestController
    record HandMade(WebOperation operation) {

        @GetMapping("/redlock/locks")
        String locks(@RequestParam Map<String, Object> query) {
            Object reply = operation.invoke(new InvocationContext(SecurityContext.NONE, query));
            return String.valueOf(
                    Objects.requireNonNull(((WebEndpointResponse<?>) reply)).getBody());
        }
    }

    @AutoConfiguration(after = {WebEndpointAutoConfiguration.class, RedlockEndpointAutoConfiguration.class})
    static class Library {

        @Bean
        @Primary
        WebEndpointsSupplier endpointsOfLibrary(WebEndpointDiscoverer discoverer) {
            return discoverer::getEndpoints;
        }
    }

    private static void assertUnchanged(ApplicationContext spring) {
        assertThat(spring.getBean(WebEndpointsSupplier.class)).isExactlyInstanceOf(WebEndpointDiscoverer.class);
    }

    private static List<WebOperation> operations(ApplicationContext spring) {
        return spring.getBean(WebEndpointsSupplier.class).getEndpoints().stream()
                .flatMap(endpoint -> endpoint.getOperations().stream())
                .toList();
    }
}
