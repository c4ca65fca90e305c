// SPDX-License-Identifier: Apache-2.0
package referee;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;
import org.apache.camel.component.seda.SedaEndpoint;
import org.apache.camel.model.Model;
import org.apache.camel.model.ProcessorDefinitionHelper;
import org.apache.camel.model.ResequenceDefinition;
import org.apache.camel.spi.InterceptSendToEndpoint;
import org.apache.camel.support.UnitOfWorkHelper;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Demands that all leases end after a test, before the stop of its context would release them. */
public final class TestWatch implements AfterTestExecutionCallback, ExecutionCondition {

    private static final int POLL_MILLIS = 20;

    // These count polls, so they stretch on a busy machine.
    private static final int POLLS_FOR_CONSUMERS = 25;
    private static final int POLLS_WITHOUT_WORK = 400;
    private static final int POLLS = 1_500;

    /** On a busy machine, some repeated tests wait for a minute each time. */
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext test) {
        return test.getDisplayName().matches("repetition (?!1 ).*")
                ? ConditionEvaluationResult.disabled("it has run once")
                : ConditionEvaluationResult.enabled("it is new");
    }

    @Override
    public void afterTestExecution(ExtensionContext test) throws InterruptedException {
        Thread.interrupted(); // some tests end with the flag set
        for (CamelContext context : Evidence.current().contexts()) {
            awaitNoLease(context, test.getRequiredTestClass(), Evidence.current());
        }
    }

    private static void awaitNoLease(CamelContext context, Class<?> test, Evidence evidence)
            throws InterruptedException {
        boolean mayDrop = mayDropExchanges(context);
        int withoutWork = 0;
        for (int polls = 0; Features.leases(context) > 0; polls++) {
            int inFlight = context.getInflightRepository().size();
            withoutWork = inFlight == 0 ? withoutWork + 1 : 0;
            if (mayDrop || withoutWork == POLLS_WITHOUT_WORK || polls == POLLS) {
                Finding.Kind fault = polls == POLLS ? Finding.Kind.LATE : Finding.Kind.LEASE_LEFT;
                evidence.report(
                        mayDrop ? Finding.Kind.DROPPED : fault,
                        Features.leases(context) + " leases, " + inFlight + " exchanges in flight through "
                                + context.getEndpoints());
                return;
            }
            if (polls == POLLS_WITHOUT_WORK && isInStepOf(test)) {
                evidence.report(Finding.Kind.STILL_WORKING, "");
                return;
            }
            if (withoutWork > POLLS_FOR_CONSUMERS) {
                consumeQueues(context);
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    /** Camel never completes an exchange that a resequencer or a queue drops, nor a pooled one after a split. */
    private static boolean mayDropExchanges(CamelContext context) {
        return context.getCamelContextExtension().getProcessorExchangeFactory().isPooled()
                || (context instanceof Model model
                        && model.getRouteDefinitions().stream()
                                .anyMatch(route -> ProcessorDefinitionHelper.findFirstTypeInOutputs(
                                                route.getOutputs(), ResequenceDefinition.class)
                                        != null))
                || context.getEndpoints().stream()
                        .anyMatch(endpoint -> endpoint instanceof SedaEndpoint seda
                                && (seda.isDiscardWhenFull() || seda.isPurgeWhenStopping()));
    }

    private static boolean isInStepOf(Class<?> test) {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(stack -> Stream.of(stack)
                        .filter(frame -> frame.getModuleName() == null)
                        .limit(1))
                .anyMatch(frame -> frame.getClassName().startsWith(test.getName()));
    }

    /** An exchange in a queue rightly keeps its lease. Many tests have no consumer, so this stands in for one. */
    private static void consumeQueues(CamelContext context) {
        List<Exchange> queued = new ArrayList<>();
        for (Endpoint endpoint : context.getEndpoints()) {
            Endpoint real = endpoint instanceof InterceptSendToEndpoint proxy ? proxy.getOriginalEndpoint() : endpoint;
            if (real instanceof SedaEndpoint seda) {
                seda.getQueue().drainTo(queued);
            }
        }
        queued.forEach(exchange -> UnitOfWorkHelper.doneSynchronizations(
                exchange, exchange.getExchangeExtension().handoverCompletions()));
    }
}
