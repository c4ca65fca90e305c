// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.hold;

import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.core.Lease;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns when a lock stops protecting work that still runs, because its holder has stopped waiting for a copy. No
 * exchange fails for that, so the application would not notice otherwise. Thread-safe.
 *
 */
public final class UnprotectedWorkWarnings {

    private static final Logger LOG = LoggerFactory.getLogger(UnprotectedWorkWarnings.class);
    private static final Set<CamelContext> OF_DESERTION =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    private UnprotectedWorkWarnings() {}

    public static void holderStopsWaiting(Exchange entrant, Lease lease) {
        if (OF_DESERTION.add(entrant.getContext())) {
            LOG.warn(
                    "The holder of the lock {} has stopped waiting for exchange {}, as after a time-out, while that still works"
                            + " under the lock. The lock stays held until that work ends, but the holder's next steps run"
                            + " beside it. Raise the time-out, end the work when the signal of Redlock.use fires, or leave the"
                            + " protected data alone after a time-out. This warning appears only once",
                    SafeText.line(lease.resources()),
                    entrant.getExchangeId());
        }
    }
}
