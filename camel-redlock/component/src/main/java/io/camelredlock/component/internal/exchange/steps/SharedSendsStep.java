// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.steps;

import io.camelredlock.component.internal.exchange.copies.CopyUnitOfWork;
import io.camelredlock.component.internal.exchange.copies.SharedSends;
import io.camelredlock.component.internal.support.routes.StepDefinitions;
import java.util.Optional;
import org.apache.camel.AsyncCallback;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.processor.MulticastProcessor;
import org.apache.camel.processor.RecipientList;
import org.apache.camel.processor.loadbalancer.TopicLoadBalancer;
import org.apache.camel.spi.UnitOfWork;
import org.apache.camel.support.processor.DelegateAsyncProcessor;

/**
 * Gives sequential parts that share a unit of work the stand-in that {@link SharedSends} needs. Parallel parts have one
 * anyway. Thread-safe.
 */
final class SharedSendsStep extends DelegateAsyncProcessor {

    private SharedSendsStep(Processor parts) {
        super(parts);
    }

    /** Returns any other step unchanged, and every step on a release of Camel that hides no send. */
    static Processor of(CamelContext context, Processor plain, Processor step) {
        if (!SharedSends.ARE_HIDDEN) {
            return step;
        }
        Optional<RecipientList> list = StepDefinitions.recipientListIn(plain).filter(RecipientList::isShareUnitOfWork);
        MulticastProcessor parts = plain instanceof MulticastProcessor all && all.isShareUnitOfWork() ? all : null;
        if (parts == null && list.isEmpty() && !(plain instanceof TopicLoadBalancer)) {
            return step;
        }
        SharedSends.expectIn(context);
        boolean isParallel = parts != null
                ? parts.isParallelProcessing()
                : list.filter(RecipientList::isParallelProcessing).isPresent();
        return isParallel ? step : new SharedSendsStep(step);
    }

    @Override
    public boolean process(Exchange whole, AsyncCallback callback) {
        UnitOfWork shared = whole.getUnitOfWork();
        if (shared == null || SharedSends.hasStandIn(whole)) {
            return super.process(whole, callback);
        }
        whole.getExchangeExtension().setUnitOfWork(CopyUnitOfWork.forSequentialParts(whole));
        return super.process(whole, done -> {
            whole.getExchangeExtension().setUnitOfWork(shared);
            callback.done(done);
        });
    }
}
