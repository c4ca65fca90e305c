// SPDX-License-Identifier: Apache-2.0
package referee;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.core.Takeover;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.camel.CamelContext;
import org.apache.camel.model.IdempotentConsumerDefinition;
import org.apache.camel.model.Model;
import org.apache.camel.model.ModelLifecycleStrategySupport;
import org.apache.camel.model.PolicyDefinition;
import org.apache.camel.model.ProcessorDefinition;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.model.ToDynamicDefinition;
import org.apache.camel.model.language.SimpleExpression;

/** Puts the feature of the pass into each route of a context. Every exchange has a new key, so none waits. */
final class Features extends ModelLifecycleStrategySupport {

    private static final String KEY = "${uuid}";

    /** The usual text names the steps inside, so AdviceWith would remove the whole block in place of one. */
    private static final String BLOCK = "block";

    /** AdviceWith adds a route a second time. */
    private final Set<RouteDefinition> changed = new HashSet<>();

    private final RedlockIdempotentRepository repository = new RedlockIdempotentRepository("referee");

    private Features() {}

    static void addTo(CamelContext context) {
        RedlockClusterService service = new RedlockClusterService();
        service.setNodes(System.getProperty("nodes"));
        service.setKeyPrefix("redlock:");
        // On a busy machine, a lease that expires would hide that it was left, and a pause would cost a takeover wait.
        service.setTtl(120_000);
        service.setNodeTimeout(10_000L);
        service.setTakeover(Takeover.CLASSIC);
        try {
            context.addService(service);
        } catch (Exception refused) {
            throw new IllegalStateException(refused);
        }
        context.addComponent("redlock", new RedlockComponent());
        Model model = context.getCamelContextExtension().getContextPlugin(Model.class);
        if (model != null && Pass.ofThisJvm().hasFeature()) {
            Features features = new Features();
            model.getRouteDefinitions().forEach(features::onAddRouteDefinition);
            model.addModelLifecycleStrategy(features);
        }
    }

    static int leases(CamelContext context) {
        RedlockClusterService service = context.hasService(RedlockClusterService.class);
        return service != null && service.isStarted() ? service.redlock().leases() : 0;
    }

    @Override
    public void onAddRouteDefinition(RouteDefinition route) {
        if (changed.add(route)) {
            insertInto(route);
        }
    }

    /** Abstract outputs, such as onException, must stay where they are. That of a saga holds all steps of its route. */
    private void insertInto(ProcessorDefinition<?> parent) {
        List<ProcessorDefinition<?>> outputs = parent.getOutputs();
        List<ProcessorDefinition<?>> steps =
                outputs.stream().filter(output -> !output.isAbstract()).toList();
        if (steps.isEmpty()) {
            outputs.stream().filter(ProcessorDefinition::isWrappingEntireOutput).forEach(this::insertInto);
            return;
        }
        ProcessorDefinition<?> feature = feature();
        feature.setParent(parent);
        outputs.add(outputs.indexOf(steps.get(0)), feature);
        if (!(feature instanceof ToDynamicDefinition)) {
            outputs.removeAll(steps);
            feature.getOutputs().addAll(steps);
            steps.forEach(step -> step.setParent(feature));
        }
    }

    private ProcessorDefinition<?> feature() {
        return switch (Pass.ofThisJvm()) {
            case LOCK -> new ToDynamicDefinition("redlock:" + KEY);
            case PERMIT -> new ToDynamicDefinition("redlock:" + KEY + "?permits=2");
            case POLICY -> {
                RedlockPolicy policy = new RedlockPolicy();
                policy.setResource(KEY);
                yield new PolicyDefinition(policy) {
                    @Override
                    public String toString() {
                        return BLOCK;
                    }
                };
            }
            case REPOSITORY ->
                new IdempotentConsumerDefinition(new SimpleExpression(KEY), repository) {
                    @Override
                    public String toString() {
                        return BLOCK;
                    }
                };
            case BARE, IDLE -> throw new IllegalStateException("This pass has no feature");
        };
    }
}
