// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import java.util.Timer;
import java.util.TimerTask;
import org.apache.camel.CamelContext;
import org.apache.camel.Consumer;
import org.apache.camel.Processor;
import org.apache.camel.component.timer.TimerConsumer;
import org.apache.camel.component.timer.TimerEndpoint;

/** A timer whose consumer leaves the scheduling to its call as a startup listener, as it does in a resuming context. */
final class LateTimerEndpoint extends TimerEndpoint {

    static final String URI = "timer://late";

    LateTimerEndpoint(CamelContext context) {
        super(URI, context.getComponent("timer"), "late");
    }

    @Override
    public Consumer createConsumer(Processor processor) {
        return new TimerConsumer(this, processor) {
            @Override
            protected void configureTask(TimerTask task, Timer timer) {
                if (isStarted()) {
                    super.configureTask(task, timer);
                }
            }
        };
    }
}
