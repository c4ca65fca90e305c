// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.camelredlock.component.fixture.Call;
import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.WithoutRedis;
import io.camelredlock.component.internal.support.routes.ConsumerTable;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import java.time.Duration;
import java.util.function.Consumer;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.jms.JmsComponent;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.spring.spi.SpringTransactionPolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jms.connection.JmsTransactionManager;

@Tag("camel-contract")
final class RouteOutageRisksTest extends WithoutRedis {

    private final JmsComponent jms = new JmsBroker().transacted();

    @ParameterizedTest
    @CsvSource({"TO, true", "ENRICH, true", "KAMELET, true", "WIRE_TAP, false", "FALLBACK, true"})
    void aStopReturnsTheItemOnlyIfTheConsumerLearnsOfTheFailure(Call call, boolean returns) throws Exception {
        assumeTrue(Call.available().contains(call));
        RouteOutageRisks outlook = outlookOf(r -> {
            call.addTo(r.from("jms:in").autoStartup(false), r, "lock");
            r.from("direct:lock").to("redlock:a");
        });

        assertThat(outlook.returnsAtStop()).isEqualTo(returns);
        assertThat(outlook.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"transacted, brief", "transacted, #bean:brief", "policy, brief"})
    void aTransactionLimitsTheWaitHoweverItIsNamed(String kind, String ref) throws Exception {
        DataSourceTransactionManager manager = new DataSourceTransactionManager(new DriverManagerDataSource());
        SpringTransactionPolicy brief = new SpringTransactionPolicy(manager);
        brief.getTransactionTemplate().setTimeout(10);
        context.getRegistry().bind("brief", brief);
        context.getRegistry().bind("PROPAGATION_REQUIRED", new SpringTransactionPolicy(manager));

        RouteOutageRisks outlook = outlookOf(r -> {
            RouteDefinition route = r.from("jms:in").autoStartup(false);
            (kind.equals("policy") ? route.policy(ref) : route.transacted(ref)).to("redlock:a");
        });

        assertThat(outlook.holdsTransaction()).isTrue();
        assertThat(outlook.limit().time()).isEqualTo(Duration.ofSeconds(8));
    }

    @Test
    void aTransactionOfTheBrokerHoldsNoDatabaseConnection() throws Exception {
        context.getRegistry().bind("manager", new JmsTransactionManager(jms.getConnectionFactory()));

        RouteOutageRisks outlook =
                outlookOf(r -> r.from("jms:in").autoStartup(false).transacted().to("redlock:a"));

        assertThat(outlook.holdsTransaction()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"TO, true", "WIRE_TAP, false"})
    void aTappedCopyKeepsNoDatabaseConnection(Call call, boolean keeps) throws Exception {
        context.getRegistry().bind("manager", new DataSourceTransactionManager(new DriverManagerDataSource()));
        RouteOutageRisks outlook = outlookOf(r -> {
            RouteDefinition route = r.from("jms:in").autoStartup(false);
            route.transacted();
            call.addTo(route, r, "lock");
            r.from("direct:lock").to("redlock:a");
        });

        assertThat(outlook.holdsTransaction()).isEqualTo(keeps);
    }

    @ParameterizedTest
    @CsvSource({"TO, 1", "WIRE_TAP, 0"})
    void aTappedCopyFailsNoKafkaRecord(Call call, int warnings) throws Exception {
        RouteOutageRisks outlook = outlookOf(r -> {
            call.addTo(
                    r.from("kafka:in?brokers=127.0.0.1:1&breakOnFirstError=true")
                            .autoStartup(false),
                    r,
                    "lock");
            r.from("direct:lock").to("redlock:a");
        });

        assertThat(outlook.warnings()).hasSize(warnings);
    }

    private RouteOutageRisks outlookOf(Consumer<RouteBuilder> routes) throws Exception {
        context.addComponent("jms", jms);
        RouteOutline outline = outlineOf(routes);
        return RouteOutageRisks.of(
                outline, ConsumerTable.profileOf(outline.route().getEndpoint()), false);
    }
}
