// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.RedlockClusterView;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.fixture.TwoMembers;
import org.apache.camel.cluster.CamelClusterEventListener;
import org.apache.camel.spi.CamelEvent;
import org.apache.camel.support.EventNotifierSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member stops or resigns while a listener or an exchange is still under way. */
@Tag("camel-contract")
final class UnfinishedWorkIT extends TwoMembers {

    @Test
    void aGainThatIsUnderWayEndsBeforeCamelStopsTheRoutes() throws Exception {
        a.context.getManagementStrategy().addEventNotifier(new EventNotifierSupport() {
            @Override
            public void notify(CamelEvent event) {
                if (event instanceof CamelEvent.CamelContextRoutesStoppingEvent) {
                    journal.write("routes stop");
                }
            }
        });
        RedlockClusterView view = a.addService().view("orders");
        view.addEventListener((CamelClusterEventListener.Leadership) (changed, leader) -> {
            if (changed.getLocalMember().isLeader()) {
                journal.write("gain begins");
                await().dontCatchUncaughtExceptions().until(() -> workMayEnd.getCount() == 0);
                journal.write("gain ends");
            }
        });
        a.start();
        await().until(() -> journal.has("gain begins"));

        Thread stop = new Thread(a::close);
        stop.start();
        await().until(() -> journal.has("routes stop")
                || (!view.getLocalMember().isLeader() && stop.getState() == Thread.State.TIMED_WAITING));
        assertThat(view.fencingToken())
                .as("kept while the listener may start work")
                .isPresent();
        workMayEnd.countDown();
        stop.join();

        assertThat(journal.entries()).containsExactly("gain begins", "gain ends", "routes stop");
    }

    @Test
    void aSecondResignSaysForWhatTheMemberWaits() throws Exception {
        a.route(TestRoutes.master("orders", "work", journal.workUntil(workMayEnd, "a")))
                .start();
        await().until(() -> journal.has("a begins"));
        RedlockAdmin admin = new RedlockAdmin(a.context, null, "test");
        admin.resign("orders");

        // The drain reads the routes on another thread.
        await().untilAsserted(() ->
                assertThat(admin.resign("orders")).contains("already draining", "1 running exchange of route work"));
    }
}
