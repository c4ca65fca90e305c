// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.steps;

import io.camelredlock.component.internal.cluster.drain.LeadersCopies;
import io.camelredlock.component.internal.cluster.drain.ResequencedItems;
import io.camelredlock.component.internal.exchange.copies.StepInProgress;
import io.camelredlock.component.internal.exchange.hold.Doubt;
import io.camelredlock.component.internal.exchange.hold.Use;
import io.camelredlock.component.internal.exchange.outage.EndedTermCheck;
import io.camelredlock.component.internal.exchange.outage.GiveBack;
import io.camelredlock.component.internal.exchange.transaction.JmsMessageTransaction;
import io.camelredlock.component.internal.exchange.work.ExchangeWork;
import io.camelredlock.component.internal.exchange.work.LaneStep;
import io.camelredlock.component.internal.exchange.work.LossCheck;
import io.camelredlock.component.internal.exchange.work.RouteLockLender;
import io.camelredlock.component.internal.exchange.work.StepFacts;
import io.camelredlock.component.internal.exchange.work.StepPass;
import io.camelredlock.component.internal.support.camel.ErrorHandlerDetection;
import io.camelredlock.component.internal.support.camel.ExchangeCopyKinds;
import io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait;
import io.camelredlock.component.internal.support.routes.ConsumerTable;
import io.camelredlock.component.internal.support.routes.RouteOutlines;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.camel.AsyncCallback;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.NamedNode;
import org.apache.camel.Processor;
import org.apache.camel.Route;
import org.apache.camel.model.OnCompletionDefinition;
import org.apache.camel.model.PollDefinition;
import org.apache.camel.model.PollEnrichDefinition;
import org.apache.camel.model.ProcessorDefinitionHelper;
import org.apache.camel.model.ResequenceDefinition;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.processor.PollEnricher;
import org.apache.camel.processor.SendDynamicProcessor;
import org.apache.camel.processor.SendProcessor;
import org.apache.camel.processor.ThreadsProcessor;
import org.apache.camel.processor.idempotent.IdempotentConsumer;
import org.apache.camel.support.CamelContextHelper;
import org.apache.camel.support.ExchangeHelper;
import org.jspecify.annotations.Nullable;

/**
 * The wrapper around every step, which keeps an exchange from working on after it has lost its lock or its term. It
 * also tells our other features when a step begins and ends. Thread-safe.
 *
 * <p>The checks run from top to bottom before the step, and from bottom to top after it, on the thread that ends it. A
 * check that fails the exchange skips those below it, and the step. Each check ignores the exchanges that do not
 * concern it.
 *
 * <pre>
 * check                  before the step                            after the step
 * JmsMessageTransaction  learns of a transacted JMS message
 * GiveBack               fails an item that returns to its source   hides a lost lease from catch-all handlers
 * LossCheck              pauses in a doubt, and fails after a loss
 * StepPass               tells the ExchangeWork that it enters      tells it that the exchange has left
 * EndedTermCheck         fails the item of a former leader          blames a late failure on the change of leader
 * LeadersCopies          counts a part or group as a leader's work  stops counting it
 * LaneStep               notes the queue or pool of the step        notes that a holder has left it
 * RouteLockLender        shows the exchange to calls of the step    hides it as soon as the step frees the thread
 * StepErrorGuard                                                    turns an Error into a failure for the checks above
 * or PollerErrorGuard    fails a copy after an Error beside it      does the same, past all error handlers
 * </pre>
 */
final class GuardedStep extends StepWrapper {

    /**
     * The kinds of step whose inner steps belong to a handler. intercept() is among them, because its steps also run
     * before those of a handler.
     */
    private static final Set<String> HANDLERS =
            Set.of("doCatch", "doFinally", "onFallback", "onCompletion", "intercept");

    private final LossCheck lossCheck;
    private final GiveBack giveBack;
    private final EndedTermCheck termCheck;
    private final ClusteredPollers pollers;
    private final LeadersCopies copies;
    private final @Nullable String routeId;
    private final RouteOutlines outlines;
    private final StepFacts facts;
    private final @Nullable LaneStep lane;
    private final boolean isOfGroup;
    private final boolean isInTry;
    private final boolean followsResequencer;

    /** Whether a wrapper around this one has left something on the thread for the step. */
    private final boolean needsThread;

    private volatile boolean hasStopped;

    /**
     * Whether the route consumes from JMS in a transaction. Null until the first exchange of an outermost step, because
     * Camel creates the steps before the route.
     */
    private volatile @Nullable Boolean followsTransactedJms;

    GuardedStep(
            CamelContext context,
            NamedNode definition,
            List<String> path,
            Processor plain,
            Processor step,
            AtomicBoolean warned) {
        super(step);
        lossCheck = new LossCheck(warned);
        giveBack = new GiveBack(context, definition, path, lossCheck::refuses);
        termCheck = new EndedTermCheck(context, definition, path);
        pollers = ClusteredPollers.of(context);
        copies = LeadersCopies.of(context);
        routeId = ProcessorDefinitionHelper.getRouteId(definition);
        isOfGroup = path.lastIndexOf("aggregate") > 0;
        isInTry = path.contains("doTry");
        outlines = RouteOutlines.of(context);
        lane = LaneStep.of(plain, definition, context);
        followsResequencer = definition.getParent() instanceof ResequenceDefinition;
        needsThread = plain instanceof IdempotentConsumer;
        boolean isQueue = plain instanceof ThreadsProcessor;
        facts = new StepFacts(
                StepInProgress.Kind.of(path.getFirst()),
                definition.getParent() instanceof RouteDefinition,
                definition.getParent() instanceof OnCompletionDefinition around && isParallel(around, context),
                SharedUnitOfWorkStep.sharesUnit(plain),
                plain instanceof SendProcessor || plain instanceof SendDynamicProcessor,
                definition instanceof PollEnrichDefinition || definition instanceof PollDefinition,
                polledUri(definition).startsWith("seda:"),
                plain instanceof PollEnricher poll && poll.getTimeout() >= 0,
                path.contains("onException"),
                !Collections.disjoint(path, HANDLERS),
                () -> isQueue || hasStopped);
        followsTransactedJms = facts.isOutermost() ? null : false;
    }

    private static String polledUri(NamedNode definition) {
        if (definition instanceof PollEnrichDefinition poll && poll.getExpression() != null) {
            return String.valueOf(poll.getExpression().getExpression());
        }
        return definition instanceof PollDefinition poll ? String.valueOf(poll.getEndpointUri()) : "";
    }

    /**
     * Whether the step belongs to a parallel onCompletion. No step makes its copy of the exchange, and nobody waits for
     * that copy.
     */
    private static boolean isParallel(OnCompletionDefinition definition, CamelContext context) {
        return Boolean.TRUE.equals(CamelContextHelper.parseBoolean(context, definition.getParallelProcessing()))
                || definition.getExecutorServiceBean() != null
                || definition.getExecutorServiceRef() != null;
    }

    @Override
    protected void doStart() throws Exception {
        hasStopped = false;
        super.doStart();
    }

    @Override
    protected void doStop() throws Exception {
        hasStopped = true;
        super.doStop();
    }

    @Override
    public boolean process(Exchange exchange, AsyncCallback callback) {
        if (followsTransactedJms(exchange)) {
            JmsMessageTransaction.begin(exchange);
        }
        boolean isAdmitted =
                callback instanceof AfterPause resumed && resumed.step().equals(this);
        AsyncCallback after = isAdmitted ? callback : giveBack.admit(exchange, callback);
        if (after == null) {
            callback.done(true);
            return true;
        }
        ExchangeWork work = StepPass.findWork(facts, exchange);
        if (work == null || !StepPass.isNeeded(work, facts)) {
            return run(work, exchange, after);
        }
        // After each pause all leases are checked again, because one may have lapsed during the wait for another.
        List<Use> inDoubt;
        do {
            inDoubt = lossCheck.doubtsBefore(work, facts, exchange);
            if (lossCheck.refusesStep(work, facts, exchange)) {
                after.done(true);
                return true;
            } else if (!inDoubt.isEmpty() && !pause(inDoubt, exchange, after)) {
                return false;
            }
        } while (!inDoubt.isEmpty());
        StepPass pass = new StepPass(work, facts, exchange, after);
        try {
            return run(work, exchange, pass);
        } catch (RuntimeException | Error failure) {
            pass.endStep();
            throw failure;
        } finally {
            pass.freeThread();
        }
    }

    /** Returns false if the pause has freed the thread. The exchange then enters this step again on another. */
    private boolean pause(List<Use> inDoubt, Exchange exchange, AsyncCallback after) {
        return Doubt.pause(inDoubt, exchange, needsThread, () -> process(exchange, new AfterPause(this, after)));
    }

    /** The callback of an exchange that {@link GiveBack} has admitted to the step before its pause. */
    private record AfterPause(GuardedStep step, AsyncCallback after) implements AsyncCallback {
        @Override
        public void done(boolean sync) {
            after.done(false);
        }
    }

    private boolean run(@Nullable ExchangeWork found, Exchange exchange, AsyncCallback after) {
        AsyncCallback callback = termCheck.admit(exchange, after);
        if (callback == null) {
            after.done(true);
            return true;
        }
        if (isOfGroup || ExchangeCopyKinds.isPart(exchange)) {
            callback = copies.beginStep(exchange, routeId, callback);
        }
        callback = isInTry ? ErrorHandlerDetection.enterStepOfTry(exchange, callback) : callback;
        ExchangeWork work = found;
        if (outlines.hasLeases() && (facts.isOutermost() || lane != null)) {
            work = ExchangeWork.of(exchange);
            if (facts.isOutermost()) {
                LaneStep.noteThread(work, exchange);
            }
            callback = lane == null ? callback : lane.begin(work, callback);
        }
        Exchange outer = RouteLockLender.enter(exchange);
        try {
            // A leader waits for the items of its resequencer, so an Error must not leave one of them unfinished.
            if (followsResequencer && ResequencedItems.hasSent(exchange) && pollers.sourceOf(exchange) == null) {
                StepErrorGuard.watchFromStart(exchange);
                return StepErrorGuard.run(processor, exchange, callback);
            }
            if (StepErrorGuard.appliesTo(work, exchange)) {
                return StepErrorGuard.run(processor, exchange, callback);
            }
            Route poller = pollers.sourceOf(exchange);
            if (poller == null) {
                return processor.process(exchange, callback);
            }
            AggregationErrorGuard.watchPart(exchange);
            work = work != null ? work : ExchangeWork.of(exchange);
            return PollerErrorGuard.run(poller, facts.kind(), processor, work, exchange, callback);
        } finally {
            RouteLockLender.leave(outer);
        }
    }

    private boolean followsTransactedJms(Exchange exchange) {
        Boolean known = followsTransactedJms;
        if (known == null) {
            Route running = ExchangeHelper.getRoute(exchange);
            known = running != null
                    && ConsumerTable.profileOf(running.getEndpoint()).has(Trait.SHARES_SESSION);
            followsTransactedJms = known;
        }
        return known;
    }
}
