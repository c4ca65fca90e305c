// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static io.camelredlock.component.Internals.electionOf;
import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterView;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.camel.cluster.CamelClusterEventListener;
import org.apache.camel.cluster.CamelClusterMember;
import org.apache.camel.cluster.CamelClusterView;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A view notifies each listener in order and independently of the others. */
final class ListenersIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(3);

    private final Journal journal = new Journal();
    private final CountDownLatch end = new CountDownLatch(1);

    private TestMember a;
    private RedlockClusterView view;

    @BeforeEach
    void startMember(RedisNodes nodes) throws Exception {
        a = TestMember.of(nodes, "a").withShortTtl().addService();
        view = a.view("orders");
        view.setDisabled(true); // so that each test decides when it gains
        a.start();
    }

    @AfterEach
    void stopMember() {
        end.countDown();
        a.close();
    }

    @Test
    void aFailingListenerAffectsNoOther() {
        view.addEventListener(onChange(led -> {
            throw new IllegalStateException("the listener fails");
        }));
        view.addEventListener(writing("second"));

        view.setDisabled(false);

        await().until(() -> journal.has("second leads"));
        assertThat(view.getLocalMember().isLeader()).isTrue();
    }

    @Test
    void callsANewListenerAtOnce() throws Exception {
        view.addEventListener(writing("early"));
        assertThat(journal.entries()).containsExactly("early follows");
        view.setDisabled(false);
        await().until(() -> journal.has("early leads"));

        view.addEventListener(writing("late"));

        assertThat(journal.entries()).endsWith("late leads");
    }

    @Test
    void deliversGainsAndLossesInOrder() {
        List<String> names = List.of("one", "two", "three", "four");
        names.forEach(name -> view.addEventListener(writing(name)));

        view.setDisabled(false);
        await().until(() -> names.stream().allMatch(name -> journal.has(name + " leads")));
        view.setDisabled(true);

        names.forEach(name -> await().untilAsserted(() ->
                assertThat(changesToldTo(name)).startsWith(name + " follows", name + " leads", name + " follows")));
    }

    @Tag("thorough")
    @Test
    void aSlowListenerDelaysNothingElse() {
        view.addEventListener(onChange(led -> {
            if (led) {
                waitForTheEnd();
            }
        }));
        view.addEventListener(writing("second"));

        view.setDisabled(false);

        await().until(() -> journal.has("second leads"));
        await().during(TestMember.TTL.plusSeconds(1))
                .atMost(TestMember.TTL.multipliedBy(3))
                .until(() -> view.getLocalMember().isLeader());
    }

    @Test
    void aCallbackMayChangeTheListeners() {
        view.addEventListener(new CamelClusterEventListener.Leadership() {
            @Override
            public void leadershipChanged(CamelClusterView changed, CamelClusterMember leader) {
                changed.removeEventListener(this);
                changed.addEventListener(writing("added"));
                journal.write("removed itself");
            }
        });

        view.setDisabled(false);

        await().until(() -> journal.has("added leads"));
        assertThat(journal.count("removed itself")).isEqualTo(1);
    }

    @Test
    void removingAListenerDoesNotBlock() {
        CamelClusterEventListener stuck = onChange(led -> {
            if (led) {
                journal.write("stuck");
                waitForTheEnd();
            }
        });
        view.addEventListener(stuck);
        view.setDisabled(false);
        await().until(() -> journal.has("stuck"));

        view.removeEventListener(stuck); // must return although the callback does not
        end.countDown();
        view.setDisabled(true);
        view.setDisabled(false);

        TestMember.awaitLeader(view);
        assertThat(journal.count("stuck")).isEqualTo(1);
    }

    @Test
    void aSlowListenerSeesAResumedTerm() {
        CompletableFuture<Void> called = new CompletableFuture<>();
        CompletableFuture<Void> mayLook = new CompletableFuture<Void>().completeOnTimeout(null, 30, TimeUnit.SECONDS);
        CompletableFuture<Void> hasLooked = new CompletableFuture<>();
        CompletableFuture<Void> mayReturn = new CompletableFuture<Void>().completeOnTimeout(null, 30, TimeUnit.SECONDS);
        view.addEventListener(onChange(led -> {
            if (led) {
                called.complete(null);
                mayLook.join();
            }
            journal.write(view.getLocalMember().isLeader() ? "leads" : "follows");
            if (called.isDone()) {
                hasLooked.complete(null);
                mayReturn.join();
            }
        }));
        view.setDisabled(false);
        assertThat(called).succeedsWithin(PATIENCE);

        view.setDisabled(true);
        mayLook.complete(null);
        assertThat(hasLooked).succeedsWithin(PATIENCE);
        view.setDisabled(false); // the term continues, because it drains until the listener returns
        TestMember.awaitLeader(view);
        mayReturn.complete(null);

        await().until(() -> journal.has("leads"));
    }

    @Test
    void listenersSurviveANewEngine() {
        view.addEventListener(writing("one"));
        view.setDisabled(false);
        await().until(() -> journal.has("one leads"));

        a.service.shutdown();
        electionOf(view).listeners().changed(); // simulates a late callback of the engine
        journal.clear();
        a.service.start();

        await().until(() -> journal.has("one leads"));
    }

    @Test
    void notifiesMembershipListeners(RedisNodes nodes) throws Exception {
        try (TestMember b = TestMember.started(nodes, "b")) {
            view.addEventListener(new CamelClusterEventListener.Membership() {
                @Override
                public void memberAdded(CamelClusterView changed, CamelClusterMember member) {
                    journal.write("+" + member.getId());
                }

                @Override
                public void memberRemoved(CamelClusterView changed, CamelClusterMember member) {
                    journal.write("-" + member.getId());
                }
            });
            String other = b.id();
            await().until(() -> journal.has("+" + other));
            b.close();
            await().until(() -> journal.has("-" + other));
            assertThat(journal.entries()).containsExactly("+" + a.id(), "+" + other, "-" + other);
        }
    }

    @Test
    void reportsOnlyTheLossOnceTheContextStops() {
        view.setDisabled(false);
        TestMember.awaitLeader(view);
        view.addEventListener(writing("one"));
        journal.clear();

        a.close();

        assertThat(view.getLocalMember().isLeader()).isFalse();
        assertThat(journal.entries()).containsExactly("one follows");
    }

    /** Omits the reminders that followers receive. */
    private List<String> changesToldTo(String name) {
        List<String> changes = new ArrayList<>();
        for (String reported : journal.entries()) {
            boolean isNew = changes.isEmpty() || !changes.getLast().equals(reported);
            if (reported.startsWith(name) && isNew) {
                changes.add(reported);
            }
        }
        return changes;
    }

    private CamelClusterEventListener writing(String name) {
        return onChange(led -> journal.write(name + (led ? " leads" : " follows")));
    }

    private static CamelClusterEventListener.Leadership onChange(Consumer<Boolean> reported) {
        return (view, leader) -> reported.accept(view.getLocalMember().isLeader());
    }

    private void waitForTheEnd() {
        try {
            assertThat(end.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
