// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.camel.HiddenRouteOptions;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.Endpoint;
import org.apache.camel.Processor;
import org.apache.camel.Route;
import org.apache.camel.builder.EndpointProducerBuilder;
import org.apache.camel.model.AggregateDefinition;
import org.apache.camel.model.CircuitBreakerDefinition;
import org.apache.camel.model.EnrichDefinition;
import org.apache.camel.model.ExpressionNode;
import org.apache.camel.model.KameletDefinition;
import org.apache.camel.model.LoadBalanceDefinition;
import org.apache.camel.model.ProcessorDefinition;
import org.apache.camel.model.RecipientListDefinition;
import org.apache.camel.model.ResequenceDefinition;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.model.RoutingSlipDefinition;
import org.apache.camel.model.ToDefinition;
import org.apache.camel.model.ToDynamicDefinition;
import org.apache.camel.model.TryDefinition;
import org.apache.camel.model.errorhandler.DeadLetterChannelDefinition;
import org.apache.camel.processor.SendProcessor;
import org.apache.camel.processor.idempotent.IdempotentConsumer;
import org.apache.camel.spi.IdAware;
import org.apache.camel.spi.NodeIdFactory;
import org.apache.camel.support.EndpointHelper;
import org.jspecify.annotations.Nullable;

/**
 * Turns the definition of one route into {@link OutlineStep}s. It prefers what Camel has resolved already, and resolves
 * any other text once, because a placeholder may cost a request to a vault. Thread-safe.
 */
final class RouteReader {

    private final CamelContext context;
    private final OutlineStep.Surroundings surroundings;
    private final Map<String, String> resolved = new ConcurrentHashMap<>();
    private final Map<ProcessorDefinition<?>, Object> beans = new ConcurrentHashMap<>();

    RouteReader(OutlineStep.Surroundings surroundings) {
        this.context = surroundings.context();
        this.surroundings = surroundings;
    }

    /** Reads the outline of a route definition. {@code route} is null unless Camel has created its processors. */
    OutlineStep read(RouteDefinition definition, @Nullable Route route) {
        Map<String, Queue<Processor>> byId = new HashMap<>(); // steps of one route may share an id
        for (Processor built : route == null ? Set.<Processor>of() : new LinkedHashSet<>(route.filter("*"))) {
            if (built instanceof IdAware named) {
                byId.computeIfAbsent(named.getId(), _ -> new ArrayDeque<>()).add(built);
            }
        }
        List<OutlineStep> steps = new ArrayList<>(childrenOf(definition, byId, route != null));
        // A transacted step replaces the handler of the running route, but the steps inside it keep the declared one.
        if (StepDefinitions.errorHandlerInForce(context, definition) instanceof DeadLetterChannelDefinition channel) {
            List<OutlineStep.Target> targets =
                    List.of(new OutlineStep.Target(resolve(channel.getDeadLetterUri()), null));
            steps.add(new OutlineStep(new ToDefinition(), null, channel, targets, List.of(), List.of(), surroundings));
        }
        return new OutlineStep(definition, null, null, List.of(), List.of(), List.copyOf(steps), surroundings);
    }

    HiddenRouteOptions flagsOf(RouteDefinition definition, OutlineStep root) {
        Map<String, Boolean> forcing = new HashMap<>();
        root.nested().forEach(step -> {
            if (step.definition instanceof AggregateDefinition aggregate) {
                String forces = resolve(aggregate.getForceCompletionOnStop());
                if (!forces.contains("{{") || forces.startsWith("{{?")) { // an optional placeholder may stay unset
                    forcing.put(idOf(aggregate), Boolean.parseBoolean(forces));
                }
            }
        });
        String stops = definition.getShutdownRoute() == null
                ? String.valueOf(context.getShutdownRoute())
                : resolve(definition.getShutdownRoute());
        return new HiddenRouteOptions(
                !resolve(definition.getAutoStartup()).equalsIgnoreCase("false"),
                stops.equalsIgnoreCase("Defer"),
                forcing,
                root.nested().map(this::pauseOf).reduce(Duration.ZERO, BinaryOperator.maxBy(Duration::compareTo)));
    }

    /** Returns the time between two rounds of a stream resequencer, and zero for any other step. */
    private Duration pauseOf(OutlineStep step) {
        if (!(step.definition instanceof ResequenceDefinition sorter && sorter.getStreamConfig() != null)) {
            return Duration.ZERO;
        }
        String pause = resolve(sorter.getStreamConfig().getDeliveryAttemptInterval());
        return pause.isEmpty() || pause.contains("{{")
                ? Duration.ofSeconds(1) // Camel's default
                : Objects.requireNonNull(context.getTypeConverter().convertTo(Duration.class, pause));
    }

    /** Returns the id with the prefix of its route, but never creates one. */
    private String idOf(ProcessorDefinition<?> step) {
        NodeIdFactory ids = context.getCamelContextExtension().getContextPlugin(NodeIdFactory.class);
        return step.getId() == null ? "" : step.idOrCreate(ids);
    }

    OutlineStep.Target sourceOf(RouteDefinition definition, @Nullable Route route) {
        return route == null
                ? new OutlineStep.Target(resolve(definition.getEndpointUrl()), null)
                : targetOf(route.getEndpoint());
    }

    private List<OutlineStep> childrenOf(
            ProcessorDefinition<?> parent, Map<String, Queue<Processor>> byId, boolean isCreated) {
        List<OutlineStep> children = new ArrayList<>();
        for (ProcessorDefinition<?> step : outputsOf(parent)) {
            Queue<Processor> namesakes = byId.get(idOf(step));
            Processor processor = namesakes == null ? null : namesakes.poll();
            Object bean = processor instanceof IdempotentConsumer once
                    ? once.getIdempotentRepository()
                    : beans.computeIfAbsent(step, _ -> StepDefinitions.beanOf(context, step));
            List<OutlineStep.Target> targets = processor instanceof SendProcessor send
                    ? List.of(targetOf(send.getDestination()))
                    : urisOf(step)
                            .map(uri -> targetOf(
                                    uri.strip(), isCreated && parent instanceof LoadBalanceDefinition ? step : null))
                            .toList();
            List<OutlineStep.Lock> locks = bean instanceof FeatureMarkers.Block policy
                    ? List.of(new OutlineStep.Lock(policy.getComponent(), policy.getTimeout() == null))
                    : targets.stream()
                            .flatMap(target -> StepUris.lockOf(context, target).stream())
                            .toList();
            children.add(new OutlineStep(
                    step, processor, bean, targets, locks, childrenOf(step, byId, isCreated), surroundings));
        }
        return List.copyOf(children);
    }

    /**
     * Returns all steps directly inside this one. Camel's own list lacks the fallback of a circuitBreaker, and in YAML
     * also the clauses of a doTry.
     */
    private static Set<ProcessorDefinition<?>> outputsOf(ProcessorDefinition<?> parent) {
        Set<ProcessorDefinition<?>> outputs = new LinkedHashSet<>(parent.getOutputs());
        if (parent instanceof TryDefinition block) {
            outputs.addAll(block.getCatchClauses());
            Optional.ofNullable(block.getFinallyClause()).ifPresent(outputs::add);
        } else if (parent instanceof CircuitBreakerDefinition breaker && breaker.getOnFallback() != null) {
            outputs.addAll(breaker.getOnFallback().getOutputs());
        }
        return outputs;
    }

    private Stream<String> urisOf(ProcessorDefinition<?> step) {
        return switch (step) {
            case ToDefinition fixed -> Stream.of(resolve(fixed.getEndpointUri()));
            case ToDynamicDefinition dynamic -> { // or a wireTap
                EndpointProducerBuilder builder = dynamic.getEndpointProducerBuilder();
                yield Stream.of(resolve(builder == null ? dynamic.getUri() : builder.getRawUri()));
            }
            case KameletDefinition kamelet -> Stream.of(resolve("kamelet:" + kamelet.getName()));
            case RecipientListDefinition<?> list -> split(list, list.getDelimiter());
            case RoutingSlipDefinition<?> slip -> split(slip, slip.getUriDelimiter());
            case EnrichDefinition enrich -> StepDefinitions.textOf(enrich.getExpression()).map(this::resolve).stream();
            default -> Stream.empty();
        };
    }

    private Stream<String> split(ExpressionNode step, @Nullable String delimiter) {
        return StepDefinitions.textOf(step.getExpression()).map(this::resolve).stream()
                .flatMap(
                        uris -> Stream.of(uris.split(delimiter == null ? "," : Pattern.quote(resolve(delimiter)), -1)));
    }

    /**
     * Returns the target for a URI. A branch of a loadBalance gets its endpoint from the context, because Camel gives
     * its processor no id by which to find it.
     */
    private OutlineStep.Target targetOf(String uri, @Nullable ProcessorDefinition<?> balanced) {
        Endpoint bound = balanced instanceof ToDefinition && !uri.contains("{{") ? context.hasEndpoint(uri) : null;
        return bound == null ? new OutlineStep.Target(uri, null) : targetOf(bound);
    }

    private static OutlineStep.Target targetOf(Endpoint endpoint) {
        Endpoint plain = EndpointInspector.sourceOf(endpoint);
        return new OutlineStep.Target(plain.getEndpointUri(), plain);
    }

    private String resolve(@Nullable String text) {
        if (text == null || !text.contains("{{")) {
            return Objects.toString(text, "");
        }
        try {
            return resolved.computeIfAbsent(
                    text,
                    _ -> Objects.toString(EndpointHelper.resolveEndpointUriPropertyPlaceholders(context, text), ""));
        } catch (RuntimeException parameterOfTemplate) {
            return text;
        }
    }
}
