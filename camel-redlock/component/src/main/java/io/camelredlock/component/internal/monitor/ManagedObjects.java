// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.monitor;

import java.util.ArrayList;
import java.util.Hashtable;
import java.util.List;
import javax.management.JMException;
import javax.management.ObjectName;
import org.apache.camel.CamelContext;
import org.apache.camel.spi.ManagementAgent;
import org.apache.camel.spi.ManagementStrategy;
import org.apache.camel.support.service.ServiceHelper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers the MBeans of one engine. Camel's own MBean of a cluster service has no details, and it is wrong if the
 * context has two services. Thread-safe.
 */
final class ManagedObjects {

    private static final Logger LOG = LoggerFactory.getLogger(ManagedObjects.class);

    private final List<ObjectName> names = new ArrayList<>();

    /** Does nothing unless JMX is enabled. A failure is only logged. */
    synchronized void register(CamelContext context, Object managed, String... keys) {
        ManagementAgent agent = agentOf(context);
        if (agent == null) {
            return;
        }
        try {
            ObjectName name = nameOf(context, keys);
            if (agent.isRegistered(name)) {
                warnOfDuplicate(name);
            } else {
                agent.register(managed, name);
                names.add(name);
            }
        } catch (JMException refused) {
            LOG.warn("Cannot register the MBean {}: {}", managed, refused.getMessage());
        }
    }

    private void warnOfDuplicate(ObjectName name) {
        if (!names.contains(name)) {
            LOG.warn("The MBean {} is already registered; give each cluster service its own id", name);
        }
    }

    synchronized void unregisterAll(CamelContext context) {
        ManagementAgent agent = agentOf(context);
        if (agent != null) {
            names.forEach(name -> unregister(agent, name));
        }
        names.clear();
    }

    private static void unregister(ManagementAgent agent, ObjectName name) {
        try {
            agent.unregister(name);
        } catch (JMException gone) {
            LOG.debug("The MBean {} was already unregistered", name, gone);
        }
    }

    private static @Nullable ManagementAgent agentOf(CamelContext context) {
        ManagementStrategy strategy = context.getManagementStrategy();
        ManagementAgent agent = strategy == null ? null : strategy.getManagementAgent();
        return agent != null && ServiceHelper.isStarted(agent) ? agent : null;
    }

    /** Uses the domain and context key of Camel's own MBeans. */
    private static ObjectName nameOf(CamelContext context, String... keys) throws JMException {
        ObjectName ofContext = context.getManagementStrategy()
                .getManagementObjectNameStrategy()
                .getObjectNameForCamelContext(context);
        Hashtable<String, String> parts = new Hashtable<>();
        parts.put("context", ofContext.getKeyProperty("context"));
        parts.put("type", "redlock");
        for (int key = 0; key < keys.length; key += 2) {
            parts.put(keys[key], ObjectName.quote(keys[key + 1]));
        }
        return new ObjectName(ofContext.getDomain(), parts);
    }
}
