// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.drain;

import io.camelredlock.component.internal.camel.PrivateFields;
import org.apache.camel.Consumer;
import org.apache.camel.Processor;
import org.apache.camel.Route;
import org.apache.camel.support.DefaultConsumer;

/**
 * Detaches a consumer from the steps of its route, so that it can stop without them. A consumer normally stops those
 * steps, and with them each repository, bean and error handler that they share with other routes. No API lists those.
 * So the consumer gets a processor that is no service, and Camel stops the steps with the route.
 */
final class ConsumerSteps {

    private ConsumerSteps() {}

    /** Detaches the consumer. Returns false if it cannot, so that a stop of the consumer may still stop the steps. */
    @SuppressWarnings("UnnecessaryMethodReference") // it hides that the steps are a service
    static boolean detach(Route route, Consumer consumer) {
        Processor steps = route.getProcessor();
        return consumer instanceof DefaultConsumer
                && steps.equals(consumer.getProcessor())
                && set(consumer, steps::process);
    }

    /** Undoes a {@link #detach} that has succeeded. */
    static void attach(Route route, Consumer consumer) {
        set(consumer, route.getProcessor());
    }

    private static boolean set(Consumer consumer, Processor steps) {
        return PrivateFields.write(DefaultConsumer.class, consumer, "processor", Processor.class, steps);
    }
}
