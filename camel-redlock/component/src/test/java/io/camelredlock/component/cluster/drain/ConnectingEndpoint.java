// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.drain;

import io.camelredlock.component.fixture.TestMember;
import org.apache.camel.Consumer;
import org.apache.camel.Processor;
import org.apache.camel.component.timer.TimerConsumer;
import org.apache.camel.component.timer.TimerEndpoint;
import org.apache.camel.util.function.ThrowingConsumer;

/** A timer that fires once, and reports each stage in the life of its consumer to a hook, which may block. */
final class ConnectingEndpoint extends TimerEndpoint {

    static final String URI = "timer://partner";

    private final ThrowingConsumer<String, Exception> stages;
    private volatile boolean hasNewConsumer;

    private ConnectingEndpoint(TestMember member, ThrowingConsumer<String, Exception> stages) {
        super(URI, member.context.getComponent("timer"), "partner");
        this.stages = stages;
        setDelay(0);
        setRepeatCount(1);
    }

    /** The stages are "creates", "prepares", "connects" and "disconnects". */
    static void addTo(TestMember member, ThrowingConsumer<String, Exception> stages) throws Exception {
        member.context.addEndpoint(URI, new ConnectingEndpoint(member, stages));
    }

    @Override
    public void start() {
        if (hasNewConsumer) {
            hasNewConsumer = false;
            try {
                stages.accept("prepares");
            } catch (Exception failed) {
                throw new IllegalStateException(failed);
            }
        }
        super.start();
    }

    @Override
    public Consumer createConsumer(Processor processor) throws Exception {
        stages.accept("creates");
        hasNewConsumer = true;
        return new TimerConsumer(this, processor) {
            private volatile boolean isConnected;

            @Override
            protected void doStart() throws Exception {
                stages.accept("connects");
                isConnected = true;
                super.doStart();
            }

            @Override
            protected void doStop() throws Exception {
                super.doStop();
                if (isConnected) {
                    isConnected = false;
                    stages.accept("disconnects");
                }
            }
        };
    }
}
