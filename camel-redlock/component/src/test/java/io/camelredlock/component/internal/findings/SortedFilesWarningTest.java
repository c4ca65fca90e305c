// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.findings;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.WithoutRedis;
import io.camelredlock.component.internal.outline.RouteOutline;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.spring.spi.SpringTransactionPolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@Tag("camel-contract")
final class SortedFilesWarningTest extends WithoutRedis {

    @ParameterizedTest
    @CsvSource({
        "sortBy=file:name, redlock:a, true",
        "preSort=true, direct:policy, true",
        "sortBy=file:name, redlock:a?lockName=${body}&permits=2, true",
        "delete=true, redlock:a, false",
        "sortBy=file:name, log:a, false",
        "sortBy=file:name&synchronous=true, redlock:a, false",
        "sortBy=file:name, redlock:a?lockName=${body}&synchronous=true, false",
        "sortBy=file:name, direct:synchronous, false",
        "sortBy=file:name, direct:transacted, false",
        "sortBy=file:name, direct:threads, false",
        "sortBy=file:name, direct:tap, false",
        "sortBy=file:name, direct:handler, false",
        "sortBy=file:name, direct:aggregate, false",
        "sortBy=file:name, direct:parts, true",
        "sortBy=file:name, direct:synchronousParts, false"
    })
    void warnsWhereALockUndoesTheOrder(String options, String target, boolean warns, @TempDir Path folder)
            throws Exception {
        context.getRegistry()
                .bind(
                        "database",
                        new SpringTransactionPolicy(
                                new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:"))));

        RouteOutline outline = outlineOf(r -> {
            r.from("file:" + folder + "?" + options).to(target);
            r.from("direct:policy").policy(policy(false)).to("log:a");
            r.from("direct:synchronous").policy(policy(true)).to("log:a");
            r.from("direct:transacted").transacted("database").to("redlock:a");
            r.from("direct:threads").threads().to("redlock:a");
            r.from("direct:tap").wireTap("direct:policy");
            r.from("direct:handler")
                    .onException(IOException.class)
                    .to("direct:policy")
                    .end()
                    .to("log:a");
            r.from("direct:aggregate")
                    .aggregate(r.body(), AggregationStrategies.useLatest())
                    .completionSize(2)
                    .to("direct:policy");
            r.from("direct:parts").split(r.body()).to("direct:policy");
            r.from("direct:synchronousParts").split(r.body()).synchronous().to("direct:policy");
        });

        assertThat(StartWarnings.of(outline))
                .filteredOn(warning -> warning.cure().contains("synchronous=true"))
                .hasSize(warns ? 1 : 0);
    }

    private static RedlockPolicy policy(boolean synchronous) {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource("a");
        policy.setSynchronous(synchronous);
        return policy;
    }
}
