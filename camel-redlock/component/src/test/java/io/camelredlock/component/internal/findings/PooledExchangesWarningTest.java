// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.findings;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.DeadNodes;
import io.camelredlock.component.fixture.WithoutRedis;
import io.camelredlock.component.internal.options.CapturedLog;
import java.util.List;
import org.apache.camel.impl.engine.PooledExchangeFactory;
import org.apache.camel.impl.engine.PooledProcessorExchangeFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Isolated("reads the log")
@Tag("camel-contract")
final class PooledExchangesWarningTest extends WithoutRedis {

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    @ParameterizedTest
    @CsvSource({
        "true, master, 1",
        "true, step, 1",
        "true, policy, 0",
        "true, none, 0",
        "false, master, 0",
        "false, step, 0"
    })
    void warnsOnceForAContext(boolean pools, String feature, int warnings) throws Exception {
        if (pools) {
            context.getCamelContextExtension().setExchangeFactory(new PooledExchangeFactory());
            context.getCamelContextExtension().setProcessorExchangeFactory(new PooledProcessorExchangeFactory());
        }
        RedlockClusterService service = new RedlockClusterService();
        service.setNodes(DeadNodes.dead(1));
        context.addService(service);
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource("a");

        outlineOf(r -> List.of("direct:one", "direct:two").forEach(from -> {
            switch (feature) {
                case "master" -> r.from("master:n:" + from).log("work");
                case "step" -> r.from(from).split(r.body()).to("redlock:a");
                case "policy" -> r.from(from).policy(policy).log("work");
                default -> r.from(from).log("work");
            }
        }));

        assertThat(log.text().lines().filter(line -> line.contains("runs with pooled exchanges")))
                .hasSize(warnings);
    }
}
