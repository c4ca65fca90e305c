// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.leader;

import java.net.URI;
import java.util.Timer;
import java.util.TimerTask;
import org.apache.camel.CamelContext;
import org.apache.camel.Consumer;
import org.apache.camel.Processor;
import org.apache.camel.component.timer.TimerConsumer;
import org.apache.camel.component.timer.TimerEndpoint;

/** A timer whose consumer starts but is never scheduled, as when Camel does not call it as a startup listener. */
final class UnscheduledTimerEndpoint extends TimerEndpoint {

    static final String URI = "timer://unscheduled";

    private final Runnable onSkipped;

    UnscheduledTimerEndpoint(CamelContext context, Runnable onSkipped) {
        super(URI, context.getComponent("timer"), "unscheduled");
        this.onSkipped = onSkipped;
    }

    @Override
    public Consumer createConsumer(Processor processor) {
        return new TimerConsumer(this, processor) {
            @Override
            protected void configureTask(TimerTask task, Timer timer) {
                onSkipped.run();
            }
        };
    }
}
