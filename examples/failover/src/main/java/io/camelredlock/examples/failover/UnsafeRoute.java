// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.failover;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockClusterView;
import io.camelredlock.component.RedlockConstants;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.camel.Processor;
import org.apache.camel.builder.RouteBuilder;

/** A wrong route, which proves that the example's check can fail: once it has been the leader, it never stops. */
final class UnsafeRoute extends RouteBuilder {

    private final Processor append;

    UnsafeRoute(Processor append) {
        this.append = append;
    }

    @Override
    public void configure() throws Exception {
        RedlockClusterView view = Objects.requireNonNull(getContext().hasService(RedlockClusterService.class))
                .getView("orders")
                .unwrap(RedlockClusterView.class);
        AtomicLong lastToken = new AtomicLong();
        from("timer:tick?period=50")
                .process(exchange -> view.fencingToken().ifPresent(lastToken::set))
                .filter(exchange -> lastToken.get() != 0)
                .setProperty(RedlockConstants.FENCING_TOKEN, lastToken::get)
                .process(append);
    }
}
