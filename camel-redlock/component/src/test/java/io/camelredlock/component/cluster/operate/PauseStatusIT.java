// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.operate;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockException;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import java.time.Duration;
import java.util.Map;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The state is {@code paused} only when no work can run. */
@Tag("slow")
final class PauseStatusIT extends OperatedMembers {

    @Test
    void namesAMemberWithoutTheOptionAlthoughNobodyLeads() throws Exception {
        TestMember a = up(importer("a"));
        awaitEntry("a");
        TestMember other = importer("other");
        other.service.setClusterActions(false);
        admin(up(other)).disable("orders");

        admin(a).pause("orders", "maintenance", null);
        soon().untilAsserted(() -> assertWaitsFor(a, "orders", Map.of(other.id(), "unconfirmed")));

        admin(other).enable("orders");
        awaitEntry("other");
        soon().untilAsserted(() -> assertWaitsFor(a, "orders", Map.of(other.id(), "working")));
        other.close();
        awaitPaused(a, "orders");
    }

    @Test
    void namesAFollowerWhoseRouteWasStartedByHandButNoLockOfThatName() throws Exception {
        TestMember a = up(member("a")
                .route(TestRoutes.of(r -> r.from("seda:work?pollTimeout=50")
                        .routeId("work")
                        .routePolicy(ClusteredRoutePolicy.forNamespace("orders"))
                        .stop())));
        Redlock engine = a.service.redlock();
        assertThat(engine.acquire(engine.request("orders").autoExtend(true))).isPresent();
        admin(a).pause("orders", "maintenance", null);
        awaitPaused(a, "orders");

        a.context.getRouteController().startRoute("work");

        soon().untilAsserted(() -> assertWaitsFor(a, "orders", Map.of(a.id(), "working")));
    }

    @Test
    @Tag("lengthy")
    void waitsForAbandonedWorkAfterItsLeaseHasExpired() throws Exception {
        TestMember a = up(member("a")
                .withShortTtl()
                .route(TestRoutes.master("orders", "work", journal.workUntil(workMayEnd, "a"))));
        awaitEntry("a begins");
        TestMember b = up(importer("b").withShortTtl());
        admin(b).pause("orders", "it hangs", null);
        soon().until(() -> role(a).equals("leaving"));

        admin(b).relay(a.id(), "abandon", "orders");
        soon().until(() -> b.service
                .redlock()
                .admin()
                .holder(Resource.leadership("orders"))
                .isEmpty());

        assertWaitsFor(b, "orders", Map.of(a.id(), "working"));
        workMayEnd.countDown();
        awaitPaused(b, "orders");
        assertThat(journal.has("b")).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"GUARDED", "CLASSIC", "STRICT"})
    @Tag("lengthy")
    void waitsForALeaderThatRedisHasForgotten(Takeover mode) throws Exception {
        useNodes(1);
        TestMember a = restricted(importer("a")).withShortTtl();
        TestMember b = importer("b").withShortTtl();
        a.service.setTakeover(mode);
        b.service.setTakeover(mode);
        up(a);
        awaitEntry("a");
        admin(up(b)).disable("orders");

        redis.get(0).command("ACL", "DELUSER", "a");
        redis.get(0).flush();
        soon().untilAsserted(() -> admin(b).pause("orders", "stop everything", null));

        awaitPaused(b, "orders");
        assertThat(a.service.isLeader("orders")).isFalse();
        journal.clear();
        assertNoWorkFor(Duration.ofSeconds(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-zadd", "-zrange"})
    @Tag("lengthy")
    void neverSaysPausedWithoutThePermissionsForTheListOfMembers(String missing) throws Exception {
        useNodes(1);
        TestMember a = restricted(importer("a"));
        redis.get(0).command("ACL", "SETUSER", "a", missing);
        a.service.setTakeover(Takeover.GUARDED); // The roll call needs those commands too.
        a.start();
        awaitEntry("a");
        admin(a).pause("orders", "maintenance", null);
        soon().until(() -> role(a).equals("paused"));

        soon().during(Duration.ofSeconds(1)).until(() -> {
            try {
                return "pausing".equals(admin(a).pauseStatus("orders").get("state"));
            } catch (RedlockException refused) {
                return String.valueOf(refused.getMessage()).contains("permission");
            }
        });
    }
}
