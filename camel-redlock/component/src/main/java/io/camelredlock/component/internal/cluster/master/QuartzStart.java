// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.master;

import io.camelredlock.component.internal.support.camel.ContextPlugins;
import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.camel.OptionalLibraries;
import java.util.Map;
import org.apache.camel.CamelContext;
import org.apache.camel.Endpoint;
import org.apache.camel.pollconsumer.quartz.QuartzScheduledPollConsumerScheduler;
import org.apache.camel.support.ScheduledPollEndpoint;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the {@code master:} pollers of one context wait until its Quartz component has started. Thread-safe.
 *
 * <p>Camel creates that component for the first poller that needs it, and hands it to other threads before it has a
 * scheduler. Their pollers then fail to start, and on Camel 4.22 a retry does not help. Creating the component with the
 * route would run Quartz on every standby.
 */
final class QuartzStart {

    private static final Logger LOG = LoggerFactory.getLogger(QuartzStart.class);
    private static final boolean HAS_QUARTZ =
            OptionalLibraries.has("org.apache.camel.component.quartz.QuartzComponent");

    private QuartzStart() {}

    /**
     * Starts the Quartz component, or waits for its start. Returns at once unless the consumer of the endpoint would
     * ask for the component.
     */
    static void awaitFor(Endpoint endpoint) {
        if (HAS_QUARTZ
                && EndpointInspector.sourceOf(endpoint) instanceof ScheduledPollEndpoint poller
                && needsComponent(poller)) {
            CamelContext context = endpoint.getCamelContext();
            ContextPlugins.once(context, QuartzStart.class, QuartzStart::new).startComponent(context);
        }
    }

    private static boolean needsComponent(ScheduledPollEndpoint poller) {
        Map<String, Object> options = poller.getSchedulerProperties();
        if (options != null && options.containsKey("quartzScheduler")) {
            return false;
        }
        return poller.getScheduler() instanceof QuartzScheduledPollConsumerScheduler bean
                ? bean.getQuartzScheduler() == null
                : "quartz".equals(poller.getScheduler());
    }

    private synchronized void startComponent(CamelContext context) {
        try {
            context.getComponent("quartz");
        } catch (RuntimeException failed) {
            // Camel keeps the component, so the poller's own failure will not name this cause.
            LOG.warn(
                    "Camel's Quartz component did not start, so no poller can use it. Correct the cause, and restart the application",
                    failed);
        }
    }
}
