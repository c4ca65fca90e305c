// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.TwoMembers;
import io.camelredlock.component.internal.cluster.leader.NamespaceElection;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.Loss;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.Verification;
import io.camelredlock.core.Work;
import io.camelredlock.core.internal.takeover.InfoLog;
import io.camelredlock.core.recipes.Once;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.cluster.CamelClusterEventListener;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a stop of Camel does to Java code that works under a lock. */
@Tag("slow")
@Tag("matrix")
@Tag("camel-contract")
@Isolated
final class StopOfCallsIT extends TwoMembers {

    private static final String WAITS = "The stop waits up to";

    @BeforeEach
    void letNoTimeoutEndTheStop() {
        a.context.getShutdownStrategy().setTimeout(PATIENCE.multipliedBy(2).toSeconds());
    }

    @Test
    void aLoopOnTheLeaseEndsAfterOneTtlAndOtherWorkKeepsItsResult() throws Exception {
        shortenTtl();
        Redlock engine = a.start().service.redlock();
        Redlock other = b.start().service.redlock();
        CompletableFuture<Lease> ended = new CompletableFuture<>();
        Future<?> loop = use(engine, "loop", (lease, signal) -> {
            await().until(() -> !lease.isValid());
            ended.complete(lease);
            workMayEnd.await();
            return true;
        });
        Future<Boolean> listening = use(engine, "listening", (lease, signal) -> {
            lease.addListener((same, loss) -> journal.write("heard " + loss));
            return workMayEnd.await(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        });
        Future<Boolean> checking = use(engine, "checking", (lease, signal) -> {
            workMayEnd.await();
            return lease.isValid() && lease.loss().isEmpty();
        });
        Future<Optional<Boolean>> unaware = begin(
                "unaware",
                () -> new Once(engine, "orders").run("7", announced("unaware", (lease, signal) -> {
                    workMayEnd.await();
                    return !lease.remaining().isZero();
                })));

        Future<?> stop = stopA();
        assertThat(ended).succeedsWithin(PATIENCE);
        assertThatOnlyItsValidityHasEnded(ended.get());
        assertThat(other.tryAcquire("loop")).isEmpty();
        workMayEnd.countDown();

        assertThat(stop).succeedsWithin(PATIENCE);
        assertThatThrownBy(loop::get).hasCauseInstanceOf(LeaseLostException.class);
        assertThat(checking.get()).isTrue();
        assertThat(listening.get()).isTrue();
        assertThat(unaware.get()).contains(true);
        assertThat(new Once(other, "orders").isDone("7")).isTrue();
        assertThat(other.tryAcquire("loop")).isPresent();
    }

    @Test
    void theLeaseOfACallEqualsThatOfTheExchangeWhoseLockItEnters() throws Exception {
        Redlock engine = a.start().service.redlock();
        RouteBuilder.addRoutes(
                a.context,
                routes -> routes.from("direct:work").to("redlock:order").process(exchange -> {
                    Lease ofExchange = exchange.getProperty(RedlockConstants.LEASE, Lease.class);
                    engine.use(engine.request("order"), (lease, signal) -> {
                        journal.write(lease.equals(ofExchange) + " " + ofExchange.equals(lease));
                        return assertThat(lease).hasSameHashCodeAs(ofExchange);
                    });
                }));

        a.context.createProducerTemplate().sendBody("direct:work", "");

        assertThat(journal.entries()).contains("true true");
    }

    private static void assertThatOnlyItsValidityHasEnded(Lease lease) {
        assertThat(lease.loss()).map(Loss::reason).contains(Loss.Reason.CLOSED);
        assertThat(lease.remaining()).isPositive();
        assertThat(lease.verify().verdict()).isEqualTo(Verification.Verdict.HELD);
        assertThat(lease.extend(Duration.ofSeconds(3))).isPositive();
    }

    @ParameterizedTest(name = "with a service: {0}, has sent before: {1}")
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aSendToAStoppedRouteFailsAtOnce(boolean hasService, boolean hasSentBefore, RedisNodes nodes) throws Exception {
        String route = "direct:notify?timeout=3600000";
        RouteBuilder.addRoutes(a.context, routes -> routes.from("direct:notify").process(journal.step("notified")));
        RedlockComponent component = a.context.getComponent("redlock", RedlockComponent.class);
        if (hasService) {
            a.addService();
        } else {
            component.getConfiguration().setNodes(nodes.addresses());
            component.getConfiguration().setKeyPrefix("redlock:");
        }
        a.context.start();
        ProducerTemplate template = a.context.createProducerTemplate();
        if (hasSentBefore) {
            template.sendBody(route, "earlier");
        }
        Future<?> call = use(component.redlock(), "order", (lease, signal) -> {
            await().until(signal::isAborted);
            template.sendBody(route + "&failIfNoConsumers=false", "ignored");
            journal.write("ignored");
            return template.requestBody(route, "late");
        });

        assertThat(stopA()).succeedsWithin(PATIENCE);

        assertThat(journal.has("ignored")).isTrue();
        assertThatThrownBy(call::get)
                .rootCause()
                .isInstanceOf(RejectedExecutionException.class)
                .hasMessageContaining("direct://notify");
        journal.clear();
        a.context.start();
        a.context.createProducerTemplate().sendBody(route, "after a restart");
        assertThat(journal.has("notified")).isTrue();
    }

    @Test
    void aCallOfAStepSeesNoSignalWhileCamelWaitsForIt() throws Exception {
        RouteBuilder.addRoutes(a.context, routes -> {
            routes.from("direct:notify").process(journal.step("notified"));
            routes.from("timer:once?delay=0&repeatCount=1").process(exchange -> {
                Redlock engine = a.service.redlock();
                engine.use(engine.request("order"), announced("order", (lease, signal) -> {
                    workMayEnd.await();
                    signal.throwIfAborted();
                    return a.context.createProducerTemplate().requestBody("direct:notify", "changed");
                }));
            });
        });
        a.start();
        await().until(() -> journal.has("order"));

        Future<?> stop = stopA();
        await().until(a.context::isStopping);
        workMayEnd.countDown();

        assertThat(stop).succeedsWithin(PATIENCE);
        assertThat(journal.has("notified")).isTrue();
    }

    @Test
    void afterASecondTheLogNamesTheLockAndTheThread() throws Exception {
        Redlock engine = a.start().service.redlock();
        try (InfoLog log = logOfStop()) {
            Future<?> call = use(engine, "order", (lease, signal) -> waitForEnd());

            Future<?> stop = stopA();

            await().untilAsserted(() -> assertThat(log.lines())
                    .anySatisfy(
                            line -> assertThat(line).contains(WAITS, "[order]", "'worker of order'", "@PreDestroy")));
            workMayEnd.countDown();
            assertThat(stop).succeedsWithin(PATIENCE);
            assertThat(call).succeedsWithin(PATIENCE);
        }
    }

    @Test
    void allWaitsShareOneTimeoutAndThenLeaveTheLeasesToExpire() throws Exception {
        a.context.getShutdownStrategy().setTimeout(2);
        a.start().leading("orders").addEventListener((CamelClusterEventListener.Leadership) (view, leader) -> {
            if (leader == null || !leader.isLocal()) {
                waitForEnd();
            }
        });
        Future<?> call = use(a.service.redlock(), "order", (lease, signal) -> waitForEnd());

        try (InfoLog log = logOfStop()) {
            a.close();

            assertThat(log.lines())
                    .anyMatch(line -> line.contains("the leadership of 'orders' is left to expire"))
                    .anyMatch(line -> line.contains("[order]. The lock is left to expire"))
                    .noneMatch(line -> line.contains(WAITS) && line.contains("worker of order"));
        }
        workMayEnd.countDown();
        assertThatThrownBy(call::get).hasCauseInstanceOf(LeaseLostException.class);
    }

    private static InfoLog logOfStop() throws ClassNotFoundException {
        return new InfoLog(
                Class.forName("io.camelredlock.core.internal.hold.LockedCallDrain"), NamespaceElection.class);
    }

    private boolean waitForEnd() {
        await().pollInSameThread().until(() -> workMayEnd.getCount() == 0);
        return true;
    }

    private <T> Future<T> use(Redlock engine, String lock, Work<T> work) {
        return begin(lock, () -> engine.use(engine.request(lock), announced(lock, work)));
    }

    private <T> Work<T> announced(String name, Work<T> work) {
        return (lease, signal) -> {
            journal.write(name);
            return work.run(lease, signal);
        };
    }

    /** Returns when the work has announced itself. */
    private <T> Future<T> begin(String name, Callable<T> call) {
        FutureTask<T> task = new FutureTask<>(call);
        new Thread(task, "worker of " + name).start();
        await().until(() -> journal.has(name));
        return task;
    }

    private Future<?> stopA() {
        return CompletableFuture.runAsync(a::close, task -> new Thread(task).start());
    }
}
