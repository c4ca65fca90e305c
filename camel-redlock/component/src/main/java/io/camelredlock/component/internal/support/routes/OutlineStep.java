// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.Endpoint;
import org.apache.camel.Processor;
import org.apache.camel.model.LoadBalanceDefinition;
import org.apache.camel.model.ProcessorDefinition;
import org.apache.camel.model.errorhandler.DeadLetterChannelDefinition;
import org.jspecify.annotations.Nullable;

/**
 * A step of a route, or the route itself, with its placeholders and beans resolved. The checks for findings read these
 * steps, so that none of them has to walk Camel's model or resolve its texts. Thread-safe.
 */
public final class OutlineStep {

    /**
     * How a step or policy acquires a lock or a permit.
     *
     * @param holdsBack false if it has a timeout of its own
     */
    public record Lock(String component, boolean holdsBack) {}

    /** Where a step sends. The endpoint is null unless Camel has bound the step to one. */
    public record Target(String uri, @Nullable Endpoint endpoint) {}

    /**
     * The state that all steps of one context share.
     *
     * @param routesAt gives a view of the routes that a send to the target calls, which follows their changes
     * @param answers gives what the given search has found out about the present routes
     */
    record Surroundings(
            CamelContext context,
            Function<Target, Supplier<List<OutlineStep>>> routesAt,
            Function<Object, Map<OutlineStep, Map<Object, OutlineStep>>> answers) {}

    public final ProcessorDefinition<?> definition;

    /** Null in an error handler, in a route that Camel has not created yet, and for a processor without an id. */
    public final @Nullable Processor processor;

    /**
     * The policy of a block, the repository of an idempotentConsumer, or the error handler of a dead letter channel.
     */
    public final @Nullable Object bean;

    public final List<Target> targets;
    public final List<Lock> locks;
    public final List<OutlineStep> children;
    final Surroundings surroundings;

    private final List<Supplier<List<OutlineStep>>> calls;

    /** The same step in the next outline of its route, if this one is of a draft that the searches still refer to. */
    volatile @Nullable OutlineStep successor;

    OutlineStep(
            ProcessorDefinition<?> definition,
            @Nullable Processor processor,
            @Nullable Object bean,
            List<Target> targets,
            List<Lock> locks,
            List<OutlineStep> children,
            Surroundings surroundings) {
        this.definition = definition;
        this.processor = processor;
        this.bean = bean;
        this.targets = targets;
        this.locks = locks;
        this.children = children;
        this.surroundings = surroundings;
        this.calls = targets.stream().map(surroundings.routesAt).toList();
    }

    OutlineStep latest() {
        OutlineStep next = successor;
        return next == null ? this : next.latest();
    }

    public CamelContext context() {
        return surroundings.context();
    }

    /** Whether the step is of one of these kinds, named as in XML and YAML. */
    public boolean is(String... kinds) {
        return Arrays.asList(kinds).contains(definition.getShortName());
    }

    public boolean isLock() {
        return !locks.isEmpty();
    }

    /** Whether the exchange holds a lock, a permit or a key from this step on. */
    public boolean takesLease() {
        return isLock() || bean instanceof FeatureMarkers.Keys;
    }

    /**
     * Whether the step stands for the route's dead letter channel. The outline lists that as a last {@code to}, beside
     * the main path.
     */
    public boolean isDeadLetterChannel() {
        return bean instanceof DeadLetterChannelDefinition && is("to");
    }

    /** Whether the steps inside it and the routes that it calls run in an exchange for which nobody waits. */
    public boolean isDetached() {
        return is("wireTap", "aggregate", "onCompletion");
    }

    static boolean isOff(@Nullable String option) {
        return option == null || option.equalsIgnoreCase("false");
    }

    /** Whether it is a branch of a {@code loadBalance}. Camel gives the processors of those no id. */
    public boolean isBalanced() {
        return definition.getParent() instanceof LoadBalanceDefinition;
    }

    /** Returns the routes that this step calls. */
    public List<OutlineStep> called() {
        return calls.stream().flatMap(call -> call.get().stream()).toList();
    }

    /** Returns the routes that this step calls, and then the steps directly inside it. */
    List<OutlineStep> next() {
        List<OutlineStep> next = new ArrayList<>();
        calls.forEach(call -> next.addAll(call.get()));
        next.addAll(children);
        return next;
    }

    /**
     * Whether ordinary exchanges pass this step. False for what Camel runs beside the route, such as error handlers,
     * and for a {@code to} that Camel has left out.
     */
    public boolean isOnMainPath() {
        return !is("onException", "intercept", "interceptSendToEndpoint")
                && (processor != null || !is("to") || endpoints().findAny().isPresent());
    }

    /**
     * Whether an ordinary exchange passes this step, and waits for it. A {@code to} counts even in a draft, an outline
     * that was read before Camel created the processors. Otherwise each route that a running context adds would outdate
     * all searches.
     */
    public boolean isAwaited() {
        boolean runs = isOnMainPath() || (is("to") && definition.getDisabled() == null);
        return runs && !isDeadLetterChannel() && !isDetached();
    }

    public Stream<Endpoint> endpoints() {
        return targets.stream().flatMap(target -> Stream.ofNullable(target.endpoint()));
    }

    /** Returns this step and those inside it, without the routes that they call. */
    public Stream<OutlineStep> nested() {
        List<OutlineStep> steps = new ArrayList<>();
        addNestedTo(steps);
        return steps.stream();
    }

    private void addNestedTo(List<OutlineStep> steps) {
        steps.add(this);
        for (OutlineStep child : children) {
            child.addNestedTo(steps);
        }
    }

    /** Returns the steps that {@link #reach(Predicate)} meets, also the rejected ones at which it turns back. */
    public List<OutlineStep> walk(Predicate<OutlineStep> entered) {
        Set<OutlineStep> met = new LinkedHashSet<>();
        reach(step -> met.add(step) && entered.test(step));
        return List.copyOf(met);
    }

    /** Returns what {@link #reach(Predicate)} does, but without the routes that the steps call. */
    public List<OutlineStep> reachInRoute(Predicate<OutlineStep> accepted) {
        return reach(step -> (step.equals(this) || !step.is("route")) && accepted.test(step));
    }

    /** Returns what an exchange can reach from here until a dead letter channel takes it. */
    public List<OutlineStep> reach() {
        return reach(step -> !step.isDeadLetterChannel());
    }

    /**
     * Returns this step, those inside it and the routes that they call, each once and in the order of their text. It
     * leaves out the rejected steps, and what only those reach.
     */
    public List<OutlineStep> reach(Predicate<OutlineStep> accepted) {
        Set<OutlineStep> found = new LinkedHashSet<>();
        Deque<OutlineStep> ahead = new ArrayDeque<>(List.of(this));
        while (!ahead.isEmpty()) {
            OutlineStep step = ahead.pop();
            if (!found.contains(step) && accepted.test(step)) {
                found.add(step);
                List<OutlineStep> next = step.next();
                for (int i = next.size() - 1; i >= 0; i--) {
                    ahead.push(next.get(i));
                }
            }
        }
        return List.copyOf(found);
    }
}
