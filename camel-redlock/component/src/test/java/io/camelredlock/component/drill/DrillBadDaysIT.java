// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.drill;

import static io.camelredlock.testkit.LeaderChangeDrill.Event.CRASH;
import static io.camelredlock.testkit.LeaderChangeDrill.Event.CUT_OFF;
import static io.camelredlock.testkit.LeaderChangeDrill.Event.REDIS_AWAY;
import static io.camelredlock.testkit.LeaderChangeDrill.Event.REDIS_EMPTY;
import static io.camelredlock.testkit.LeaderChangeDrill.Fault.MISSING;
import static io.camelredlock.testkit.LeaderChangeDrill.Fault.REPEATED;
import static io.camelredlock.testkit.LeaderChangeDrill.Fault.STANDSTILL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.LeaderChangeDrill;
import io.camelredlock.testkit.LeaderChangeDrill.Event;
import io.camelredlock.testkit.LeaderChangeDrill.Report;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * A sound route survives lost leases and a crash. Each of those events finds a route that passes all orderly changes.
 */
@Tag("slow")
@Timeout(600)
@Execution(ExecutionMode.CONCURRENT)
final class DrillBadDaysIT {

    private static final List<Event> DISORDERLY = List.of(CUT_OFF, REDIS_AWAY, REDIS_EMPTY, CRASH);

    /** Such a poller is hardly ever idle, so each event meets a file. */
    private static final String BUSY = "initialDelay=0&delay=1&sortBy=file:modified";

    @TempDir
    Path folder;

    @Test
    @Tag("camel-contract")
    void aSoundPollerPassesWithAShortTtl() throws Exception {
        assertSound(new FolderApplication(folder, "initialDelay=0&delay=50", 20, "ttl=4s", "password=secret"));
    }

    @Test
    @Tag("lengthy")
    void aSoundPollerPassesWithDefaultOptions() throws Exception {
        assertSound(new FolderApplication(folder, "move=done", 150));
    }

    @Test
    @Tag("lengthy")
    void aSoundPollerPassesWithSettingsForProduction() throws Exception {
        assertSound(new FolderApplication(
                folder,
                "move=done",
                20,
                "preset=failover",
                "addressLag=10m",
                "username=shop",
                "password=secret",
                "database=2",
                "use-global-ssl-context-parameters=true",
                "key-prefix=redlock-shop:",
                "member-id=shop"));
    }

    private static void assertSound(FolderApplication application) throws Exception {
        LeaderChangeDrill drill = application.drill().lostLeases().crashes(application::launch);
        DISORDERLY.forEach(event -> drill.tolerate(REPEATED, event, 1));

        Report report = drill.run();

        assertThat(Event.values())
                .allSatisfy(event -> assertThat(report.longestGap(event)).isPositive());
        assertThat(report.longestGap(CRASH)).as("the rest of the lease").isGreaterThan(Duration.ofSeconds(1));
        assertThat(report.toString()).doesNotContain("met running work");
        application.assertNothingRuns();
    }

    @Test
    @Tag("lengthy")
    void moveFailedLosesNoFileWithALease() throws Exception {
        FolderApplication application = new FolderApplication(folder, BUSY + "&moveFailed=bad", 300);

        Report report = application.drill().lostLeases().run();

        assertThat(report.count(MISSING)).isZero();
        assertThat(report.toString()).doesNotContain("met running work");
        application.assertNothingRuns();
    }

    @Test
    @Tag("lengthy")
    void aStepThatRemovesItsItemFirstLosesOneWithEachLease() throws Exception {
        DrillBench bench = new DrillBench(service -> service.setClusterId("drill"));
        LeaderChangeDrill drill = bench.drill(nodes -> bench.member(
                nodes,
                routes -> routes.from("master:items:scheduler:poll?initialDelay=0&delay=1")
                        .process(exchange -> {
                            Integer item = bench.source.poll();
                            if (item != null) {
                                Thread.sleep(300);
                                bench.target.add(item);
                            }
                        })));

        Report report = drill.lostLeases().tolerate(MISSING).run();

        assertThat(Event.values())
                .filteredOn(event -> report.count(MISSING, event) > 0)
                .containsExactly(CUT_OFF, REDIS_AWAY, REDIS_EMPTY);
        assertThat(report.longestGap(CRASH)).isZero();
        bench.assertNothingRuns();
    }

    @Test
    @Tag("lengthy")
    void preMoveLosesAFileInACrash() throws Exception {
        FolderApplication application = new FolderApplication(folder, BUSY + "&preMove=taken", 300);

        assertThatThrownBy(application.drill().crashes(application::launch)::run)
                .hasMessageContainingAll("The route failed the drill.", "FAILED crash: MISSING 1 ", " 1 never arrived")
                .hasMessageNotContaining("cut off");
        application.assertNothingRuns();
    }

    /** An interrupt closes a channel of Java for good. That shows only when the same member leads again. */
    @Test
    @Tag("lengthy")
    void aStepThatAnInterruptBreaksStandsStillAtTheComeback() throws Exception {
        DrillBench bench = new DrillBench(service -> service.setClusterId("drill"));
        LeaderChangeDrill drill = bench.drill(nodes -> {
            AtomicBoolean broken = new AtomicBoolean();
            return bench.member(
                    nodes,
                    routes -> routes.from("master:items:scheduler:poll?initialDelay=0&delay=1")
                            .process(exchange -> {
                                try {
                                    Thread.sleep(500);
                                } catch (InterruptedException interrupted) {
                                    broken.set(true);
                                }
                                if (!broken.get()) {
                                    bench.moveAll();
                                }
                            }));
        });

        assertThatThrownBy(drill.lostLeases()::run)
                .hasMessageContainingAll("OK deployment:", "OK cut off:", "FAILED comeback: STANDSTILL");
        bench.assertNothingRuns();
    }

    @Test
    @Tag("lengthy")
    void aLaunchedJvmThatEndsIsRefused() {
        DrillBench bench = new DrillBench();

        assertThatThrownBy(bench.drill(bench::sound)
                        .crashes(nodes -> JvmProcess.of("no.SuchClass").start())::run)
                .hasMessageContainingAll("could not go on", "no.SuchClass", "has ended with the status 1");
        bench.assertNothingRuns();
    }

    @Test
    @Tag("lengthy")
    void aLaunchedJvmWithAnotherFolderIsRefused() throws Exception {
        FolderApplication application = new FolderApplication(folder, "move=done", 20);
        FolderApplication other = new FolderApplication(folder, "move=done", 20);

        assertThatThrownBy(application
                        .drill()
                        .crashes(other::launch)
                        .tolerate(MISSING)
                        .tolerate(STANDSTILL)::run)
                .hasMessageContaining("Nothing arrives while the launched JVM leads");
        application.assertNothingRuns();
        other.assertNothingRuns();
    }
}
