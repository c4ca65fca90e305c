// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.steps;

import io.camelredlock.component.internal.copies.CopyUnitOfWork;
import io.camelredlock.component.internal.copies.SharedSends;
import io.camelredlock.component.internal.outline.StepDefinitions;
import java.util.Optional;
import org.apache.camel.AsyncCallback;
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
    static Processor of(Processor plain, Processor step) {
        if (!SharedSends.ARE_HIDDEN) {
            return step;
        }
        Optional<RecipientList> list = StepDefinitions.recipientListIn(plain).filter(RecipientList::isShareUnitOfWork);
        list.ifPresent(SharedSendsStep::expectSends);
        boolean needsStandIn = plain instanceof TopicLoadBalancer
                || (plain instanceof MulticastProcessor parts
                        && parts.isShareUnitOfWork()
                        && !parts.isParallelProcessing())
                || list.filter(recipients -> !recipients.isParallelProcessing()).isPresent();
        return needsStandIn ? new SharedSendsStep(step) : step;
    }

    /** The send to a recipient is no step. */
    private static void expectSends(RecipientList list) {
        Processor ofUser = list.getOnPrepare();
        list.setOnPrepare(part -> {
            SharedSends.expect(part);
            if (ofUser != null) {
                ofUser.process(part);
            }
        });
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
