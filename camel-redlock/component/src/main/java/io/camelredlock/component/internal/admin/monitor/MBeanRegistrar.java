// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.monitor;

import java.util.HashMap;
import java.util.Hashtable;
import java.util.Map;
import javax.management.JMException;
import javax.management.ObjectName;
import org.apache.camel.CamelContext;
import org.apache.camel.spi.ManagementAgent;
import org.apache.camel.spi.ManagementStrategy;
import org.apache.camel.support.service.ServiceHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers the MBeans of one engine. Camel's own MBean of a cluster service has no details, and it is wrong if the
 * context has two services. Thread-safe.
 */
final class MBeanRegistrar {

    private static final Logger LOG = LoggerFactory.getLogger(MBeanRegistrar.class);

    private final Map<ObjectName, ManagementAgent> names = new HashMap<>();

    /** Does nothing unless JMX is enabled. A failure is only logged. */
    synchronized void register(CamelContext context, Object managed, String... keys) {
        ManagementStrategy strategy = context.getManagementStrategy();
        ManagementAgent agent = strategy == null ? null : strategy.getManagementAgent();
        if (agent == null || !ServiceHelper.isStarted(agent)) {
            return;
        }
        try {
            ObjectName name = nameOf(context, keys);
            if (!agent.isRegistered(name)) {
                agent.register(managed, name);
                names.put(name, agent);
            } else if (!names.containsKey(name)) {
                LOG.warn("The MBean {} is already registered; give each cluster service its own id", name);
            }
        } catch (JMException refused) {
            LOG.warn("Cannot register the MBean {}: {}", managed, refused.getMessage());
        }
    }

    synchronized void unregisterAll() {
        names.forEach((name, agent) -> {
            try {
                agent.unregister(name);
            } catch (JMException gone) {
                LOG.debug("The MBean {} was already unregistered", name, gone);
            }
        });
        names.clear();
    }

    /** Uses the domain and context key of Camel's own MBeans. */
    @SuppressWarnings("JdkObsolete") // ObjectName takes no other map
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
