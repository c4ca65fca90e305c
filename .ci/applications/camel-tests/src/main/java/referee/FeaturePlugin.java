// SPDX-License-Identifier: Apache-2.0
package referee;

import org.apache.camel.CamelContext;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.spi.CamelEvent;
import org.apache.camel.spi.ContextServicePlugin;
import org.apache.camel.support.EventNotifierSupport;
import org.apache.camel.support.LifecycleStrategySupport;

/** Reaches every context, also one that a test builds itself. It must load without our jars. */
public final class FeaturePlugin implements ContextServicePlugin {

    @Override
    public void load(CamelContext loading) {
        if (Pass.ofThisJvm() == Pass.BARE) {
            return;
        }
        // The context has no model yet.
        loading.addLifecycleStrategy(new LifecycleStrategySupport() {
            @Override
            public void onContextInitializing(CamelContext context) {
                Evidence evidence = Evidence.current();
                if (!evidence.contexts().contains(context)) {
                    evidence.contexts().add(context);
                    Features.addTo(context);
                    if (Pass.ofThisJvm().hasFeature()) {
                        watchFailures(context, evidence);
                    }
                }
            }
        });
    }

    /** An error handler may swallow our exception without a line in the log. */
    private static void watchFailures(CamelContext context, Evidence evidence) {
        context.getManagementStrategy().addEventNotifier(new EventNotifierSupport() {
            @Override
            public void notify(CamelEvent event) {
                if (event instanceof CamelEvent.ExchangeEvent about) {
                    evidence.thrown(about.getExchange().getException());
                    if (about.getExchange().getProperty(ExchangePropertyKey.EXCEPTION_CAUGHT)
                            instanceof Throwable caught) {
                        evidence.thrown(caught);
                    }
                }
            }
        });
    }
}
