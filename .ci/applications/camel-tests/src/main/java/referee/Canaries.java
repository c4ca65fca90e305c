// SPDX-License-Identifier: Apache-2.0
package referee;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.apache.camel.AsyncCallback;
import org.apache.camel.ContextTestSupport;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.support.AsyncProcessorSupport;
import org.junit.jupiter.api.Test;

/** Tests that pass without our jars, and each break one rule with them. They prove that the checks can fail. */
final class Canaries extends ContextTestSupport {

    static Set<Finding.Kind> expectedIn(Pass pass) {
        return pass.hasFeature()
                ? Set.of(Finding.Kind.NOT_STARTED, Finding.Kind.THROWN, Finding.Kind.LATE, Finding.Kind.LEASE_LEFT)
                : Set.of(Finding.Kind.NOT_STARTED, Finding.Kind.THROWN, Finding.Kind.FAILED);
    }

    private boolean hasOurHooks() {
        return !context.getCamelContextExtension().getInterceptStrategies().isEmpty();
    }

    @Test
    void fails() {
        assertFalse(hasOurHooks());
    }

    @Test
    void doesNotStart() throws Exception {
        RouteBuilder.addRoutes(context, r -> r.from("direct:in").to(hasOurHooks() ? "missing:out" : "mock:out"));
    }

    /** With a feature, a handler hides the exception. Without one, Camel logs it. */
    @Test
    void throwsFromOurPackages() throws Exception {
        RouteBuilder.addRoutes(context, r -> {
            r.onException(Exception.class).handled(Pass.ofThisJvm().hasFeature());
            r.from("direct:in").toD("redlock:canary?ttl=-1");
        });
        template.send("direct:in", exchange -> {});
    }

    @Test
    void missesALock() throws Exception {
        RouteBuilder.addRoutes(context, r -> r.from("direct:in").toD("redlock:canary?operation=extend"));
        template.send("direct:in", exchange -> {});
    }

    /** The route names no lock, so this also proves that the feature is in it. */
    @Test
    void losesAnExchange() throws Exception {
        CountDownLatch lost = new CountDownLatch(1);
        RouteBuilder.addRoutes(
                context,
                r -> r.from("seda:in").routeId("in").process(new AsyncProcessorSupport() {
                    @Override
                    public boolean process(Exchange exchange, AsyncCallback neverCalled) {
                        context.getInflightRepository().remove(exchange);
                        context.getInflightRepository().remove(exchange, "in");
                        lost.countDown();
                        return false;
                    }
                }));
        template.sendBody("seda:in", "");
        lost.await();
    }
}
