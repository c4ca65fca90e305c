// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import io.camelredlock.component.internal.exchange.steps.StepInterceptor;
import org.apache.camel.CamelContext;
import org.apache.camel.spi.ContextServicePlugin;

/**
 * Guards all routes against lost locks, including those created before the first redlock endpoint. Camel loads this
 * plugin.
 */
public final class LossGuardPlugin implements ContextServicePlugin {

    @Override
    public void load(CamelContext camelContext) {
        StepInterceptor.addTo(camelContext);
    }
}
