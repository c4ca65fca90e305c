// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.steps;

import io.camelredlock.component.internal.outline.StepDefinitions;
import io.camelredlock.component.internal.work.ExchangeHolds;
import io.camelredlock.component.internal.work.ExchangeWork;
import org.apache.camel.AsyncCallback;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.processor.Enricher;
import org.apache.camel.processor.LoopProcessor;
import org.apache.camel.processor.MulticastProcessor;
import org.apache.camel.processor.RecipientList;
import org.apache.camel.processor.loadbalancer.FailOverLoadBalancer;
import org.apache.camel.support.processor.DelegateAsyncProcessor;

/**
 * Wraps a split, loop or other step whose copies share the parent's unit of work. Camel does not report the end of a
 * copy, so its locks last until the parent completes. Sequential copies therefore share their locks, while parallel
 * copies exclude each other. Thread-safe.
 *
 * <p>No Camel release up to 4.22 makes this unnecessary.
 */
final class SharedUnitOfWorkStep extends DelegateAsyncProcessor {

    private final boolean sequential;

    private SharedUnitOfWorkStep(Processor parts, boolean sequential) {
        super(parts);
        this.sequential = sequential;
    }

    /** Wraps a step whose copies share the unit of work, and returns any other step unchanged. */
    static Processor of(Processor plain, Processor step) {
        if (plain instanceof MulticastProcessor parts && parts.isShareUnitOfWork()) {
            return new SharedUnitOfWorkStep(step, !parts.isParallelProcessing());
        }
        if (StepDefinitions.recipientListIn(plain)
                .filter(list -> list.isShareUnitOfWork() && list.isParallelProcessing())
                .isPresent()) {
            return new SharedUnitOfWorkStep(step, false);
        }
        return plain instanceof LoopProcessor loop && loop.isCopy() ? new SharedUnitOfWorkStep(step, true) : step;
    }

    /** Whether the step runs copies in the unit of work of their original, and may drop their properties afterwards. */
    static boolean sharesUnit(Processor plain) {
        return (plain instanceof MulticastProcessor parts && parts.isShareUnitOfWork())
                || StepDefinitions.recipientListIn(plain)
                        .filter(RecipientList::isShareUnitOfWork)
                        .isPresent()
                || (plain instanceof Enricher enrich && enrich.isShareUnitOfWork())
                || plain instanceof FailOverLoadBalancer;
    }

    @Override
    public boolean process(Exchange exchange, AsyncCallback callback) {
        Runnable afterParts = ExchangeHolds.shareWithParts(exchange, sequential);
        AsyncCallback after = sequential ? callback : ExchangeWork.beginParallelParts(exchange, callback);
        return super.process(exchange, done -> {
            afterParts.run();
            after.done(done);
        });
    }
}
