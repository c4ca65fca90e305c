// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.fixture.WithoutRedis;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.camel.Route;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.support.LifecycleStrategySupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the short cuts of the checks with the long way, on seeded random graphs of routes. */
@Tag("thorough")
final class SharedAnswersTest extends WithoutRedis {

    private static final int ROUTES = 10;
    private static final StepSearch LOCKS = new StepSearch(step -> !step.isDetached(), step -> step.locks);

    /** A draft has no endpoints, so these answers change whenever Camel creates a route. */
    private static final StepSearch ENDPOINTS =
            new StepSearch(any -> true, step -> step.endpoints().toList());

    static IntStream seeds() {
        int first = 1_000 * Integer.getInteger("test.seed", 1);
        return IntStream.range(first, first + (Boolean.getBoolean("redlock.long") ? 100 : 10));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aSearchAgreesWithAWalkWhileRoutesComeAndGo(int seed) throws Exception {
        StepSearch search = seed % 2 == 0 ? LOCKS : ENDPOINTS;
        Random random = new Random(seed);
        RouteOutlines.of(context);
        context.addLifecycleStrategy(new LifecycleStrategySupport() {
            @Override
            public void onRoutesAdd(Collection<Route> added) {
                assertAgreesWithWalk(search);
            }
        });

        add(random, 0, ROUTES);
        for (int i = 0; i < ROUTES; i += 2) {
            assertThat(context.removeRoute("route" + i)).isTrue();
            assertAgreesWithWalk(search);
            add(random, i, i + 1);
            assertAgreesWithWalk(search);
        }
    }

    private void assertAgreesWithWalk(StepSearch search) {
        for (OutlineStep root : roots()) {
            List<OutlineStep> reached = root.reach(search.accepted());
            List<OutlineStep> firsts = search.firstOfEach(root);
            assertThat(firsts)
                    .isSubsetOf(reached)
                    .hasSizeLessThanOrEqualTo(labelsOf(reached, search).size());
            assertThat(labelsOf(firsts, search)).isEqualTo(labelsOf(reached, search));
            assertThat(search.findsFrom(root)).isEqualTo(!firsts.isEmpty());
        }
    }

    private static Set<Object> labelsOf(List<OutlineStep> steps, StepSearch search) {
        return steps.stream()
                .flatMap(step -> search.labels().apply(step).stream())
                .collect(Collectors.toSet());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theSharedWalksMeetEachRouteThatAnotherOneCalls(int seed) throws Exception {
        RouteOutlines outlines = RouteOutlines.of(context);
        add(new Random(seed), 0, ROUTES);
        Set<Route> called = new HashSet<>();
        Set<Route> met = new HashSet<>();

        for (Route caller : context.getRoutes()) {
            RouteOutline outline = outlines.find(caller).orElseThrow();
            outline.root().reach(any -> true).stream()
                    .flatMap(step -> outlines.routeOf(step).stream())
                    .filter(other -> !other.equals(caller))
                    .forEach(called::add);
            List<Route> share =
                    outlines.newlyCalledBy(outline, "calls", any -> true).toList();
            assertThat(outlines.newlyCalledBy(outline, "calls", any -> true)).isEqualTo(share);
            met.addAll(share);
        }

        assertThat(met).isNotEmpty().isEqualTo(called);
    }

    private List<OutlineStep> roots() {
        return context.getRoutes().stream()
                .flatMap(route -> RouteOutlines.of(context).find(route).stream())
                .map(RouteOutline::root)
                .toList();
    }

    private void add(Random random, int first, int end) throws Exception {
        context.setAutoStartup(false);
        context.start();
        RouteBuilder.addRoutes(context, r -> {
            for (int i = first; i < end; i++) {
                new RandomRoutes(r, random, ROUTES)
                        .fill(r.from("direct:" + i).routeId("route" + i).autoStartup(false));
            }
        });
    }
}
