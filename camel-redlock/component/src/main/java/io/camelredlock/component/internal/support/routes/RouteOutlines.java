// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import io.camelredlock.component.internal.support.camel.ContextPlugins;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.Route;
import org.apache.camel.model.Model;
import org.apache.camel.model.ModelLifecycleStrategySupport;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.support.LifecycleStrategySupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The outlines of the routes of one context, with an index of the routes that a step can call. Thread-safe.
 *
 * <p>Before a route starts, this listener reads all routes that are new to it, because the route may call any of them.
 * In a running context, Camel starts a route before it creates the next one. That one gets a <i>draft</i>, an outline
 * from its definition alone, which is completed when it starts. A question reads nothing, so it runs no code of the
 * application and takes no lock of Camel's model.
 */
public final class RouteOutlines extends LifecycleStrategySupport {

    private static final Logger LOG = LoggerFactory.getLogger(RouteOutlines.class);
    private static final String UNREADABLE =
            "Route '{}' could not be read, so the start cannot check its locks, ticks and keys";

    private final CamelContext context;
    private final OutlineStep.Surroundings surroundings;
    private final Map<RouteDefinition, KnownRoute> byDefinition = new ConcurrentHashMap<>();
    private final Map<Route, KnownRoute> byRoute = new ConcurrentHashMap<>();
    private final Map<String, Set<KnownRoute>> byAddress = new ConcurrentHashMap<>();
    private final Queue<KnownRoute> unread = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean followsModel = new AtomicBoolean();
    private final RouteLinks links = new RouteLinks();

    /** The namespaces in which a route that a step can call has a ClusteredRoutePolicy. */
    private final Set<String> namespacesOfCalls = ConcurrentHashMap.newKeySet();

    /** The addresses that a search has looked up. A route at any other address is in no answer of a caller. */
    private final Set<String> followed = ConcurrentHashMap.newKeySet();

    private volatile boolean hasLeases;

    /** Replaced as a whole, so that a search which began before a change cannot store its outdated answers. */
    private volatile Map<StepSearch, Map<OutlineStep, Map<Object, OutlineStep>>> answers = new ConcurrentHashMap<>();

    /** What the searches know only until any route changes. It is replaced in the same way. */
    private volatile Passing passing = new Passing();

    private static final class Passing {
        final Map<StepSearch, Map<OutlineStep, Map<Object, OutlineStep>>> answers = new ConcurrentHashMap<>();
        final Map<Object, SharedWalk> walks = new ConcurrentHashMap<>();
    }

    private RouteOutlines(CamelContext context) {
        this.context = context;
        this.surroundings =
                new OutlineStep.Surroundings(context, this::routesAt, search -> answersOf((StepSearch) search));
    }

    /**
     * Returns the one instance of the context. Call this before you add a listener that asks for outlines, because
     * Camel calls the listeners in their order.
     */
    public static RouteOutlines of(CamelContext context) {
        return ContextPlugins.once(
                context,
                RouteOutlines.class,
                () -> new RouteOutlines(context),
                outlines -> outlines.onRoutesAdd(context.getRoutes()));
    }

    /**
     * Begins to follow the route definitions of the context. It waits for the first route, because a context has no
     * model yet while it loads its plugins.
     */
    private void follow(Model model) {
        model.addModelLifecycleStrategy(new ModelLifecycleStrategySupport() {
            @Override
            public void onAddRouteDefinition(RouteDefinition added) {
                entryOf(added);
            }

            @Override
            public void onRemoveRouteDefinition(@Nullable RouteDefinition removed) {
                Optional.ofNullable(removed).map(byDefinition::get).ifPresent(KnownRoute::forget);
            }
        });
        List.copyOf(model.getRouteDefinitions()).forEach(this::entryOf);
    }

    /** Empty if the route is gone or could not be read. */
    public Optional<RouteOutline> find(Route route) {
        return Optional.ofNullable(byRoute.get(route))
                .map(entry -> entry.root)
                .map(root -> new RouteOutline(route, root, hasLeases));
    }

    /** False if no step of the context is known to take a lock, a permit or a key. */
    public boolean hasLeases() {
        return hasLeases;
    }

    /**
     * Returns the other routes that this one calls, also through others, but leaves out those that two routes have
     * reached already for the same question. See {@link SharedWalk}.
     */
    public Stream<Route> newlyCalledBy(RouteOutline caller, Object question, Predicate<OutlineStep> accepted) {
        return passing.walks.computeIfAbsent(question, _ -> new SharedWalk()).from(caller.root(), accepted).stream()
                .flatMap(step -> routeOf(step).stream())
                .filter(called -> !called.equals(caller.route()));
    }

    /** Returns those of {@link #newlyCalledBy} that a ClusteredRoutePolicy stops with a namespace of the caller. */
    public Stream<Route> newlyCalledUnderPolicy(RouteOutline caller, Object question, Predicate<OutlineStep> accepted) {
        return RouteNamespaces.namespacesOf(caller.route())
                .filter(namespacesOfCalls::contains)
                .flatMap(namespace -> newlyCalledBy(caller, List.of(question, namespace), accepted)
                        .filter(called -> RouteNamespaces.stopsByPolicy(called)
                                && RouteNamespaces.namespacesOf(called).anyMatch(namespace::equals)))
                .distinct();
    }

    public RouteLinks links() {
        return links;
    }

    /** Empty unless the step stands for a whole route that Camel has created. */
    public Optional<Route> routeOf(OutlineStep step) {
        return step.definition instanceof RouteDefinition whole
                ? Optional.ofNullable(byDefinition.get(whole)).map(entry -> entry.route)
                : Optional.empty();
    }

    /** Outdates the answers of each {@link StepSearch}, because the context has changed. */
    public void forgetAnswers() {
        followed.clear(); // first, so that it keeps the addresses of the new answers
        answers = new ConcurrentHashMap<>();
        passing = new Passing();
    }

    /**
     * Lets each step of the completed outline take the place of its draft in the answers, unless a search can tell
     * them apart. A running context completes its drafts one by one, and all searches would otherwise begin anew
     * for each.
     */
    private boolean succeeds(@Nullable OutlineStep draft, OutlineStep route) {
        List<OutlineStep> drafted = draft == null ? List.of() : draft.nested().toList();
        List<OutlineStep> steps = route.nested().toList();
        if (drafted.size() != steps.size()
                || !IntStream.range(0, steps.size()).allMatch(i -> isAlike(drafted.get(i), steps.get(i)))) {
            return false;
        }
        IntStream.range(0, steps.size()).forEach(i -> drafted.get(i).successor = steps.get(i));
        return true;
    }

    private boolean isAlike(OutlineStep draft, OutlineStep step) {
        return step.targets.stream().noneMatch(StepUris::isKamelet)
                && draft.children.size() == step.children.size()
                && draft.called().equals(step.called())
                && answers.keySet().stream().allMatch(search -> search.treatsAlike(draft, step));
    }

    private Map<OutlineStep, Map<Object, OutlineStep>> answersOf(StepSearch search) {
        return (search.isPassing() ? passing.answers : answers).computeIfAbsent(search, _ -> new ConcurrentHashMap<>());
    }

    private Supplier<List<OutlineStep>> routesAt(OutlineStep.Target target) {
        String fixed = StepUris.isKamelet(target) ? null : StepUris.addressOf(context, target);
        return () -> rootsAt(fixed == null ? StepUris.addressOf(context, target) : fixed);
    }

    private List<OutlineStep> rootsAt(String address) {
        followed.add(address);
        List<OutlineStep> roots = new ArrayList<>(1);
        for (KnownRoute entry : byAddress.getOrDefault(address, Set.of())) {
            Optional.ofNullable(entry.root).ifPresent(roots::add);
        }
        return roots;
    }

    /** The address of a Kamelet may have been unknown when a search met its call. */
    private boolean mayBeInAnswers(String address) {
        return !address.isEmpty() && (followed.contains(address) || address.startsWith("kamelet:"));
    }

    private KnownRoute entryOf(RouteDefinition definition) {
        return byDefinition.computeIfAbsent(definition, added -> {
            KnownRoute entry = new KnownRoute(added);
            unread.add(entry);
            return entry;
        });
    }

    @Override
    public void onRouteContextCreate(Route route) {
        if (!(context instanceof Model model)) {
            return;
        }
        if (!followsModel.getAndSet(true)) {
            follow(model);
        }
        RouteDefinition definition =
                route.getRoute() instanceof RouteDefinition kept ? kept : model.getRouteDefinition(route.getRouteId());
        if (definition != null) {
            // An outline that was drafted from a definition is outdated if it was made for an earlier route, or without
            // the parameters of its template.
            boolean isTemplate = definition.getTemplateParameters() != null;
            Optional.ofNullable(byDefinition.get(definition))
                    .filter(old -> isTemplate || old.route != null)
                    .ifPresent(KnownRoute::forget);
            KnownRoute entry = entryOf(definition);
            entry.route = route;
            byRoute.put(route, entry);
            if (isTemplate) {
                entry.read(); // Camel knows the parameters and beans of a template only now
            }
        }
    }

    @Override
    public void onRoutesAdd(Collection<Route> added) {
        // Without our plugins, as in a shaded jar, Camel may have created a route before it had this listener.
        added.stream().filter(route -> !byRoute.containsKey(route)).forEach(this::onRouteContextCreate);
        for (KnownRoute next = unread.poll(); next != null; next = unread.poll()) {
            next.read();
        }
        added.forEach(route -> Optional.ofNullable(byRoute.get(route)).ifPresent(KnownRoute::read));
    }

    @Override
    public void onRoutesRemove(Collection<Route> removed) {
        removed.forEach(route -> Optional.ofNullable(byRoute.get(route)).ifPresent(KnownRoute::forget));
    }

    /** One route, from its definition to its removal. */
    private final class KnownRoute {

        private final RouteDefinition definition;
        private final RouteReader reader = new RouteReader(surroundings);
        private volatile @Nullable Route route;
        private volatile @Nullable OutlineStep root;
        private volatile String address = "";
        private volatile boolean isComplete;

        KnownRoute(RouteDefinition definition) {
            this.definition = definition;
        }

        void read() {
            if (isComplete) {
                return;
            }
            Route created = route;
            boolean hasSteps = created != null && created.getProcessor() != null;
            OutlineStep draft = root;
            String drafted = address;
            boolean concernsCallers = true;
            try {
                OutlineStep read = reader.read(definition, hasSteps ? created : null);
                root = read;
                Optional.ofNullable(created).ifPresent(reader.flagsOf(definition, read)::attachTo);
                moveTo(StepUris.addressOf(context, reader.sourceOf(definition, created)));
                if (read.nested().anyMatch(step -> step.takesLease() || StepUris.mayRefuse(context, step))) {
                    hasLeases = true;
                }
                if (created != null && hasSteps) {
                    links.add(created, read);
                    if (!address.isEmpty() && RouteNamespaces.stopsByPolicy(created)) {
                        RouteNamespaces.namespacesOf(created).forEach(namespacesOfCalls::add);
                    }
                }
                concernsCallers = (mayBeInAnswers(drafted) || mayBeInAnswers(address))
                        && !(address.equals(drafted) && succeeds(draft, read));
            } catch (RuntimeException | LinkageError unreadable) {
                if (hasSteps) { // Camel itself reports what is wrong with a definition
                    LOG.warn(UNREADABLE, definition.getId(), unreadable);
                }
            }
            passing = new Passing();
            if (concernsCallers) {
                forgetAnswers();
            }
            isComplete = hasSteps;
        }

        private void moveTo(String present) {
            if (!present.equals(address)) {
                byAddress.computeIfPresent(address, (_, all) -> all.remove(this) && all.isEmpty() ? null : all);
                address = present;
            }
            if (!present.isEmpty()) {
                byAddress
                        .computeIfAbsent(present, _ -> new CopyOnWriteArraySet<>())
                        .add(this);
            }
        }

        void forget() {
            unread.remove(this);
            byDefinition.remove(definition);
            Optional.ofNullable(route).ifPresent(byRoute::remove);
            Optional.ofNullable(route).ifPresent(links::remove);
            moveTo("");
            if (root != null) {
                forgetAnswers();
            }
        }
    }
}
