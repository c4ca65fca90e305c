// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.LeavingLeader;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.internal.cluster.drain.MasterRouteShutdown;
import io.camelredlock.component.internal.support.options.CapturedLog;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.camel.Suspendable;
import org.apache.camel.support.service.ServiceHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Schedules behind {@code master:} fall due while the leader waits for an exchange of the same namespace. */
@Tag("slow")
@Tag("lengthy")
@Tag("camel-contract")
@Isolated
@Execution(ExecutionMode.SAME_THREAD)
final class SkippedTickWarningIT extends LeavingLeader {

    private static final String EACH_SECOND = "*+*+*+*+*+?";
    private static final String WARNING = "skipped its tick of ";

    /**
     * The last three routes are controls: their ticks are not due, or follow no calendar. {@code cron:} is missing
     * because of a fault of Camel 4.18.0; see src-docs/internals/corner-cases.md#releases-of-camel.
     */
    private static final Map<String, String> SOURCES = Map.of(
            "quartz",
            "quartz:quartz?cron=" + EACH_SECOND,
            "once",
            "quartz:once?cron=" + EACH_SECOND,
            "spring",
            "scheduler:spring?scheduler=spring&scheduler.cron=" + EACH_SECOND,
            "later",
            "quartz:later?cron=0+0+4+1+1+?+2099",
            "interval",
            "quartz:interval?trigger.repeatInterval=200",
            "timer",
            "timer:timer?period=200");

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    @ParameterizedTest
    @ValueSource(strings = {"stop", "suspend", "resign", "disable"})
    void theOldLeaderNamesRouteAndTime(String how) throws Exception {
        startWork();
        Instant before = Instant.now();

        CompletableFuture<Void> ending = beginToEnd(how);
        letATickFallDue();
        Instant drainEnds = Instant.now();
        workMayEnd.countDown();
        ending.join();
        if (!how.equals("stop")) {
            awaitEndOfLease();
        }

        assertThat(warnedRoutes()).containsExactlyInAnyOrder("quartz", "once", "spring");
        assertThat(warnings()).allSatisfy(line -> {
            assertThat(line).contains("WARN", "No member makes up for that", "remove master:", "oncePerTick");
            assertThat(Instant.parse(line.replaceAll(".*" + WARNING + "([^,]+),.*", "$1")))
                    .isBetween(before, drainEnds);
        });
    }

    @Test
    void aPauseGetsNone() throws Exception {
        a.service.setClusterActions(true);
        startWork();

        end("pause");
        letATickFallDue();
        workMayEnd.countDown();
        awaitEndOfLease();
        a.close();

        assertThat(warnings()).isEmpty();
    }

    @Test
    void aRouteThatAnOperatorHasStoppedGetsNone() throws Exception {
        startWork();
        a.context.getRouteController().stopRoute("spring");

        end("disable");
        letATickFallDue();
        workMayEnd.countDown();
        awaitEndOfLease();

        assertThat(warnedRoutes()).containsExactlyInAnyOrder("quartz", "once");
    }

    @Test
    void withoutItsLeaseTheMemberDoesNotClaimThatNobodyRanTheTick() throws Exception {
        a.withShortTtl();
        startWork();

        end("disable");
        letATickFallDue();
        nodes.get(0).kill();
        awaitEndOfLease();
        workMayEnd.countDown();

        await().until(() -> warnedRoutes().contains("spring"));
        assertThat(warnings()).allMatch(line -> line.contains("check whether the next leader ran the job"));
    }

    @Test
    void afterAMoveThatIsCalledOffQuartzFiresLateAndSpringGetsTheWarning() throws Exception {
        a.withShortTtl().service.setBalance(true);
        a.service.setWeight(0);
        startWork();
        Instant missed;

        try (TestMember b = TestMember.of(nodes, "b").withShortTtl()) {
            b.service.setBalance(true);
            b.start().view("orders");
            missed = letATickFallDue().plusSeconds(1);
        }

        awaitEntry("quartz " + missed.getEpochSecond());
        await().until(() -> SOURCES.keySet().stream().noneMatch(this::isSuspended));
        await().until(() -> !warnings().isEmpty());
        assertThat(warnedRoutes()).containsExactly("spring");
    }

    private void startWork() throws Exception {
        start(r -> {
            r.from("master:orders:timer:work?repeatCount=1&delay=0").process(journal.workUntil(workMayEnd, "item"));
            SOURCES.forEach((id, source) -> r.from("master:orders:" + source)
                    .routeId(id)
                    .to(id.equals("once") ? "redlock:once?operation=oncePerTick" : "log:tick?level=OFF")
                    .process(exchange -> {
                        Long tick = exchange.getMessage().getHeader("scheduledFireTime", Long.class);
                        journal.write(id);
                        journal.write(id + " " + (tick == null ? 0 : tick / 1_000));
                    }));
        });
        awaitEntry("item begins");
        SOURCES.keySet().stream().filter(id -> !id.equals("later")).forEach(this::awaitEntry);
    }

    /** Returns a time at which the schedules were suspended, and after which they have missed a tick. */
    private Instant letATickFallDue() {
        await("the drain")
                .until(() -> isSuspended("timer") && SOURCES.keySet().stream().allMatch(this::isClosedIfPossible));
        Instant suspended = Instant.now();
        await().until(() -> Instant.now().isAfter(suspended.plus(Duration.ofMillis(1_500))));
        return suspended;
    }

    private boolean isClosedIfPossible(String routeId) {
        Object consumer = MasterRouteShutdown.delegateOf(a.context.getRoute(routeId));
        return !(consumer instanceof Suspendable && ServiceHelper.isStarted(consumer));
    }

    private boolean isSuspended(String routeId) {
        return ServiceHelper.isSuspended(MasterRouteShutdown.delegateOf(a.context.getRoute(routeId)));
    }

    private List<String> warnings() {
        return log.text().lines().filter(line -> line.contains(WARNING)).toList();
    }

    private List<String> warnedRoutes() {
        return warnings().stream()
                .map(line -> line.replaceAll(".*Route '(\\w+)'.*", "$1"))
                .toList();
    }
}
