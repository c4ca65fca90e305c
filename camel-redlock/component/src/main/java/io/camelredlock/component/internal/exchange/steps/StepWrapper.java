// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.steps;

import org.apache.camel.Processor;
import org.apache.camel.spi.WrapAwareProcessor;
import org.apache.camel.support.processor.DelegateAsyncProcessor;

/** A wrapper that our interceptor may return. Camel would put one more wrapper around any other processor. */
abstract class StepWrapper extends DelegateAsyncProcessor implements WrapAwareProcessor {

    StepWrapper(Processor step) {
        super(step);
    }

    @Override
    public Processor getWrapped() {
        return processor;
    }
}
