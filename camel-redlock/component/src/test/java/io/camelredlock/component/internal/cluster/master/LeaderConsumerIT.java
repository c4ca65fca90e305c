// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterView;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.fixture.TwoMembers;
import io.camelredlock.component.internal.support.options.CapturedLog;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.camel.Consumer;
import org.apache.camel.Processor;
import org.apache.camel.component.master.MasterComponent;
import org.apache.camel.component.timer.TimerConsumer;
import org.apache.camel.component.timer.TimerEndpoint;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/** A leader starts one consumer, repeats a failed start, and leaves nothing behind. */
@Tag("camel-contract")
@Isolated("captures the log")
final class LeaderConsumerIT extends TwoMembers {

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    @SuppressWarnings("ThreadLocalUsage")
    private final InheritableThreadLocal<String> user = new InheritableThreadLocal<>();

    private final AtomicInteger consumers = new AtomicInteger();
    private final AtomicInteger mostConsumers = new AtomicInteger();

    @BeforeEach
    void retryQuickly() {
        a.context.getExecutorServiceManager().setThreadNamePattern("starting #name#");
        MasterComponent master = a.context.getComponent("master", MasterComponent.class);
        master.setBackOffDelay(20);
        master.setBackOffMaxAttempts(3);
    }

    @Test
    void aStartLeavesNoWarningAndNoThreadAlsoAfterARestart() throws Exception {
        startRoute(0);
        awaitCleanStart();
        assertThat(journal.count("tries")).isOne();

        a.context.getRouteController().stopRoute("work");
        journal.clear();
        a.context.getRouteController().startRoute("work");

        awaitCleanStart();
    }

    @Test
    void aFailedStartIsRepeated() throws Exception {
        startRoute(2);

        awaitCleanStart();
        assertThat(journal.count("starting Leadership"))
                .as("tries on its thread")
                .isEqualTo(3);
    }

    @Test
    void itIsRepeatedBeyondTheLimitOfTheComponent() throws Exception {
        startRoute(3);

        awaitCleanStart();
        assertThat(journal.count("tries")).isEqualTo(4);
    }

    @Test
    void oneConsumerRunsWhileTheMemberLeadsAndNoneOtherwiseHoweverQuicklyThatChanges() throws Exception {
        startRoute(2);
        awaitConsumers(1);
        a.context.getRouteController().stopRoute("work");
        awaitConsumers(0);
        a.context.getRouteController().startRoute("work");
        awaitConsumers(1);

        RedlockClusterView view = a.peek("orders");
        for (int millis : new int[] {0, 5, 20, 50, 200}) {
            view.setDisabled(true);
            awaitConsumers(0);
            view.setDisabled(false);
            await().pollDelay(Duration.ofMillis(millis)).until(() -> true);
        }
        view.setDisabled(true);
        awaitConsumers(0);
        await("no late start").during(Duration.ofMillis(1_500)).until(() -> consumers.get() == 0);

        view.setDisabled(false);
        awaitConsumers(1);
        assertThat(mostConsumers).hasValue(1);
    }

    /** Camel calls a startup listener after it has created the consumer of the route, and before it starts that. */
    @Test
    void theRouteInheritsAUserThatIsSetDuringTheStart() throws Exception {
        a.context.addStartupListener((_, _) -> user.set("importer"));

        a.route(TestRoutes.master("orders", "work", _ -> journal.write("as " + user.get())))
                .start();
        user.remove();

        await().until(() -> !journal.entries().isEmpty());
        assertThat(journal.entries()).containsOnly("as importer");
    }

    private void awaitConsumers(int count) {
        await().untilAsserted(() -> assertThat(consumers).hasValue(count));
    }

    private void awaitCleanStart() {
        await().until(() -> journal.has("works"));
        await("the end of the thread that starts consumers")
                .until(() -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().equals("starting Leadership")));
        assertThat(log.text().lines())
                .as("warnings of anything but the failure that the test has caused")
                .filteredOn(line -> line.contains("WARN") || line.contains("ERROR"))
                .allMatch(line -> line.contains("the source is down"));
    }

    private void startRoute(int failures) throws Exception {
        String uri = "timer://flaky";
        a.context.addEndpoint(uri, new TimerEndpoint(uri, a.context.getComponent("timer"), "flaky") {
            @Override
            public Consumer createConsumer(Processor processor) {
                setDelay(0);
                return new TimerConsumer(this, processor) {
                    private volatile boolean runs;

                    @Override
                    protected void doStart() throws Exception {
                        journal.write("tries");
                        journal.write(Thread.currentThread().getName());
                        if (journal.count("tries") <= failures) {
                            throw new IllegalStateException("the source is down");
                        }
                        super.doStart();
                        runs = true;
                        mostConsumers.accumulateAndGet(consumers.incrementAndGet(), Math::max);
                    }

                    @Override
                    protected void doStop() throws Exception {
                        consumers.addAndGet(runs ? -1 : 0);
                        runs = false;
                        super.doStop();
                    }
                };
            }
        });
        a.route(TestRoutes.of(
                        r -> r.from("master:orders:" + uri).routeId("work").process(journal.step("works"))))
                .start();
    }
}
