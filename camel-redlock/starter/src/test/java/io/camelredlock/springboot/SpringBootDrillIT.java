// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.testkit.LeaderChangeDrill;
import io.camelredlock.testkit.LeaderChangeDrill.Fault;
import io.camelredlock.testkit.LeaderChangeDrill.Member;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** The drill on each supported Spring Boot. The gate has the drill of the manual's application instead. */
@Tag("slow")
@Tag("lengthy")
@Tag("camel-contract")
final class SpringBootDrillIT {

    private final List<Integer> imported = new CopyOnWriteArrayList<>();

    @TempDir
    Path inbox;

    @EnableAutoConfiguration
    static final class Application {}

    @Test
    void aPollerUnderThePolicyPasses() throws Exception {
        LeaderChangeDrill.Report report = drill(routes -> routes.from("file:" + inbox)
                        .routePolicy(ClusteredRoutePolicy.forNamespace("inbox"))
                        .process(this::store))
                .run();

        assertThat(Fault.values()).allMatch(fault -> report.count(fault) == 0);
    }

    /** The guide shows this report. */
    @Test
    void aPollerThatLeavesItsFilesFails() {
        LeaderChangeDrill drill = drill(routes ->
                routes.from("master:inbox:file:" + inbox + "?noop=true").process(this::store));

        assertThatThrownBy(drill::run)
                .hasMessageStartingWith("The route failed the drill.\nOK no change: longest gap ")
                .hasMessageContainingAll("FAILED new leader: REPEATED ", "FAILED deployment: REPEATED ")
                .hasMessageEndingWith(" 0 never arrived, and 0 arrived too late.");
    }

    private void store(Exchange exchange) {
        imported.add(exchange.getMessage().getHeader(Exchange.FILE_NAME, Integer.class));
    }

    private LeaderChangeDrill drill(LambdaRouteBuilder routes) {
        return new LeaderChangeDrill(
                nodes -> {
                    ConfigurableApplicationContext application = new SpringApplicationBuilder(Application.class)
                            .web(WebApplicationType.NONE)
                            .initializers(context -> context.getBeanFactory().registerSingleton("routes", routes))
                            .run("--camel.cluster.redlock.nodes=" + nodes);
                    return new Member(application.getBean(CamelContext.class), application);
                },
                item -> Files.createFile(inbox.resolve(Integer.toString(item))),
                () -> imported);
    }
}
