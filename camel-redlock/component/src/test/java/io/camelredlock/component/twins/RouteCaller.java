// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.twins;

import io.camelredlock.component.twins.shop.Caller;
import io.camelredlock.component.twins.shop.Rows;
import io.camelredlock.component.twins.shop.Run;
import java.sql.SQLException;
import java.util.List;
import org.apache.camel.CamelContext;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.model.ProcessorDefinition;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.spi.TransactedPolicy;
import org.apache.camel.spring.spi.SpringTransactionPolicy;
import org.springframework.transaction.PlatformTransactionManager;

/**
 * A caller whose routes get new transactions from {@code transacted()}. By default a client calls them through direct:.
 */
abstract class RouteCaller implements Caller {

    static final String REQUIRED = "PROPAGATION_REQUIRED";
    static final String REQUIRES_NEW = "PROPAGATION_REQUIRES_NEW";

    final Run run;

    RouteCaller(Run run) {
        this.run = run;
    }

    abstract TransactedPolicy policy(String propagation);

    static TransactedPolicy policy(PlatformTransactionManager manager, String propagation) {
        SpringTransactionPolicy policy = new SpringTransactionPolicy(manager);
        policy.setPropagationBehaviorName(propagation);
        return policy;
    }

    @Override
    public void prepare(CamelContext context) {
        List.of(REQUIRED, REQUIRES_NEW).forEach(name -> context.getRegistry().bind(name, policy(name)));
    }

    @Override
    public String uri() {
        return "direct:" + run.name;
    }

    @Override
    public ProcessorDefinition<?> callInNewTransaction(ProcessorDefinition<?> steps, RouteDefinition route) {
        steps.to(route.getEndpointUrl());
        return route.transacted(REQUIRES_NEW);
    }

    @Override
    public void deliver(ProducerTemplate template) {
        run.attempt(() -> run.call(template, uri(), "order"));
    }

    @Override
    public List<String> rows() throws SQLException {
        return new Rows(run.name).committed();
    }
}
