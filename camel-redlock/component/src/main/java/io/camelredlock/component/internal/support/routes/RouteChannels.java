// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.camel.Channel;
import org.apache.camel.Navigate;
import org.apache.camel.Route;
import org.apache.camel.processor.CatchProcessor;
import org.apache.camel.processor.FinallyProcessor;
import org.apache.camel.processor.OnCompletionProcessor;
import org.apache.camel.processor.Resequencer;
import org.apache.camel.processor.StreamResequencer;
import org.apache.camel.processor.aggregate.AggregateProcessor;
import org.apache.camel.spi.InternalProcessor;
import org.jspecify.annotations.Nullable;

/**
 * Finds the channels of a route. Camel puts one around each step, outside the step's error handler and interceptors. So
 * only a check on the channel sees that the stopped error handler of a former leader has rejected an exchange.
 */
public final class RouteChannels {

    private static final List<Class<?>> BESIDE_THE_ITEM = List.of(
            CatchProcessor.class,
            FinallyProcessor.class,
            OnCompletionProcessor.class,
            AggregateProcessor.class,
            Resequencer.class,
            StreamResequencer.class);

    private RouteChannels() {}

    /**
     * Returns the channels of the steps that the route's exchange waits for. It leaves out the steps of handlers, and
     * those that run on copies for which nobody waits.
     */
    public static Set<InternalProcessor> ofAwaitedWork(Route route) {
        Set<InternalProcessor> found = new HashSet<>();
        collect(route.getProcessor(), BESIDE_THE_ITEM, found);
        return found;
    }

    public static Set<InternalProcessor> ofAllSteps(Route route) {
        Set<InternalProcessor> found = new HashSet<>();
        collect(route.getProcessor(), List.of(), found);
        return found;
    }

    private static void collect(@Nullable Object step, List<Class<?>> leftOut, Set<InternalProcessor> found) {
        if (step instanceof Channel && step instanceof InternalProcessor channel && !found.add(channel)) {
            return; // A policy lists its steps twice.
        }
        if (step instanceof Navigate<?> block
                && block.hasNext()
                && leftOut.stream().noneMatch(type -> type.isInstance(step))) {
            Objects.requireNonNull(block.next()).forEach(inner -> collect(inner, leftOut, found));
        }
    }
}
