// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.steps;

import io.camelredlock.component.internal.exchange.work.ExchangeHolds;
import io.camelredlock.component.internal.exchange.work.ExchangeWork;
import io.camelredlock.component.internal.support.routes.StepDefinitions;
import org.apache.camel.AsyncCallback;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.processor.Enricher;
import org.apache.camel.processor.LoopProcessor;
import org.apache.camel.processor.MulticastProcessor;
import org.apache.camel.processor.RecipientList;
import org.apache.camel.processor.loadbalancer.FailOverLoadBalancer;
import org.apache.camel.support.processor.DelegateAsyncProcessor;

/**
 * Wraps a step whose copies run in the unit of work of their original. Camel does not report the end of such a copy, so
 * its locks last until the original completes. Thread-safe.
 *
 * <pre>
 * step                                            wrapped  because
 * sequential split or multicast, loop with copy   yes      a later copy must re-enter the locks of an earlier one
 * parallel split, multicast or recipientList      yes      a copy may outlast the original, and must keep its locks
 * sequential recipientList, enrich, failover      no       its copies keep their locks to themselves
 * </pre>
 */
final class SharedUnitOfWorkStep extends DelegateAsyncProcessor {

    private final boolean sequential;

    private SharedUnitOfWorkStep(Processor parts, boolean sequential) {
        super(parts);
        this.sequential = sequential;
    }

    /** Wraps the steps of the first two rows, and leaves any other to {@link SharedSendsStep}. */
    static Processor of(CamelContext context, Processor plain, Processor given) {
        Processor step = SharedSendsStep.of(context, plain, given);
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

    /**
     * Whether the step runs copies in the unit of work of their original, and may drop their properties afterwards. The
     * original must then still find a lock that one of them has sent to a queue. A loop is missing here, because its
     * wrapper stores all locks in the original.
     */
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
