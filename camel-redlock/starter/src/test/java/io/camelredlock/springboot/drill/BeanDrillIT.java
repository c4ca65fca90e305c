// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.drill;

import static io.camelredlock.testkit.BeanDrill.Event.CRASH;
import static io.camelredlock.testkit.BeanDrill.Event.CUT_OFF;
import static io.camelredlock.testkit.BeanDrill.Event.REDIS_AWAY;
import static io.camelredlock.testkit.BeanDrill.Event.STOP;
import static io.camelredlock.testkit.BeanDrill.Fault.OVERLAP;
import static io.camelredlock.testkit.BeanDrill.Fault.REPEATED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.springboot.drill.Bank.Wallet;
import io.camelredlock.springboot.drill.web.Counting;
import io.camelredlock.testkit.BeanDrill;
import io.camelredlock.testkit.BeanDrill.Event;
import io.camelredlock.testkit.BeanDrill.Report;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The verdicts of the drill on sound and on faulty applications. */
@Tag("slow")
@Tag("scenario")
@Execution(ExecutionMode.CONCURRENT)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
final class BeanDrillIT {

    /** A drill that must fail waits this long in vain. */
    static final Duration SHORT_PATIENCE = Duration.ofSeconds(30);

    @Test
    void aTransactedLockThatAQueueRedeliversPasses() throws Exception {
        try (Database database = new Database(Bank.SCHEMA);
                Broker broker = new Broker()) {
            Report report = new BeanDrill(Bank.class, Wallet.class, "book")
                    .property("database", database.url())
                    .property("broker", broker.url())
                    .calls((item, port) -> broker.send(item))
                    .check(() -> assertThat(balance(database)).isEqualTo(broker.sent()))
                    .tolerate(OVERLAP, CUT_OFF)
                    .run();

            String passed = "the check passed; the call was held before its commit, and ";
            assertThat(linesWithoutGaps(report))
                    .containsExactly(
                            "OK stop: " + passed + "returned",
                            "OK crash: " + passed + "ended with its JVM",
                            "TOLERATED cut off: OVERLAP, tolerated; " + passed + "threw LeaseLostException",
                            "OK Redis away: " + passed + "threw LeaseLostException",
                            "OK Redis empty: " + passed + "threw LeaseLostException");
            assertThat(Stream.of(Event.values()).filter(report::overlapped)).containsExactly(CUT_OFF);
            assertThat(Event.values()).allMatch(report::repeated);
            assertThat(report.gap(STOP)).isGreaterThanOrEqualTo(Duration.ofSeconds(5));
        }
    }

    @Test
    void aMarkerThatIsWrittenBeforeTheCommitFails() throws Exception {
        try (Database database = new Database(Bank.SCHEMA);
                Broker broker = new Broker()) {
            BeanDrill drill = new BeanDrill(Bank.class, Wallet.class, "book")
                    .property("database", database.url())
                    .property("broker", broker.url())
                    .property("marks-early", "true")
                    .calls((item, port) -> broker.send(item))
                    .check(() -> assertThat(balance(database)).as("balance").isEqualTo(broker.sent()))
                    .events(CRASH, CUT_OFF)
                    .patience(SHORT_PATIENCE);

            assertThatThrownBy(drill::run)
                    .hasMessageStartingWith(
                            "Wallet.book failed the drill. At the event 'crash': The check has not come true within 30 s.")
                    .hasMessageContainingAll("[balance]", "\nFAILED crash: the check did not pass;")
                    .hasMessageNotContaining("cut off");
            assertThat(balance(database)).isEqualTo(broker.sent() - 1);
        }
    }

    private static int balance(Database database) {
        return database.number("SELECT balance FROM wallet");
    }

    private static Stream<String> linesWithoutGaps(Report report) {
        return report.toString().lines().map(line -> line.replaceAll("; next run after \\d+ ms$", ""));
    }

    @Test
    void aFacadeWhoseServiceLosesAnUpdateFails() throws Exception {
        try (Database database = new Database(Teller.SCHEMA)) {
            BeanDrill drill = Teller.drill(database)
                    .events(CUT_OFF)
                    .tolerate(OVERLAP, CUT_OFF)
                    .patience(Duration.ofSeconds(40));

            assertThatThrownBy(drill::run)
                    .hasMessageStartingWith("Facade.book failed the drill. At the event 'cut off': The check has not")
                    .hasMessageContaining("\nFAILED cut off: OVERLAP, tolerated; the check did not pass;"
                            + " the call was held before its commit");
            assertThat(database.number(Teller.LOST_UPDATES)).isEqualTo(1);
        }
    }

    /** The job never asks about its lock, so its run is done after an outage, although the drill sees the loss. */
    @Test
    void aJobThatUpsertsWithItsTokenPasses() throws Exception {
        try (Database database = new Database(Reporting.SCHEMA)) {
            Report report = Reporting.drill("upsert", database)
                    .tolerate(REPEATED, CRASH, CUT_OFF)
                    .tolerate(OVERLAP, CUT_OFF)
                    .run();

            String passed = "the check passed; the call was held at its end, outside any transaction, and ";
            assertThat(linesWithoutGaps(report))
                    .containsExactly(
                            "OK stop: " + passed + "returned",
                            "TOLERATED crash: REPEATED, tolerated; " + passed + "ended with its JVM",
                            "TOLERATED cut off: OVERLAP, tolerated; REPEATED, tolerated; " + passed
                                    + "returned without its lock",
                            "OK Redis away: " + passed + "returned without its lock",
                            "OK Redis empty: " + passed + "returned without its lock");
            assertThat(Stream.of(Event.values()).filter(report::overlapped)).containsExactly(CUT_OFF);
            assertThat(Stream.of(Event.values()).filter(report::repeated)).containsExactly(CRASH, CUT_OFF);
        }
    }

    @Test
    void aJobThatLearnsOfAnOutageAfterItsCommitFailsByItsRepeat() throws Exception {
        try (Database database = new Database(Reporting.SCHEMA)) {
            BeanDrill drill = Reporting.withoutCheck("appendAndAsk", database)
                    .check(() -> true)
                    .events(REDIS_AWAY)
                    .patience(Duration.ofSeconds(60));

            assertThatThrownBy(drill::run)
                    .hasMessageContaining("\nFAILED Redis away: REPEATED; the check passed;"
                            + " the call was held before its commit, and threw LeaseLostException");
            assertThat(database.number(Reporting.DUPLICATES)).isEqualTo(1);
        }
    }

    @Test
    void aJobWithoutRepeatsPassesACrashWithoutATolerance() throws Exception {
        try (Database database = new Database(Reporting.SCHEMA)) {
            Report report =
                    Reporting.drill("appendOnce", database).events(CRASH).run();

            assertThat(report.toString()).startsWith("OK crash: ").doesNotContain("proves little");
        }
    }

    @Test
    void aCheckThatCountsTheTicksFindsOneThatWroteTwice() throws Exception {
        try (Database database = new Database(Reporting.SCHEMA)) {
            BeanDrill drill = Reporting.withoutCheck("appendLate", database);
            drill.check(() -> database.number(Reporting.ROWS) == drill.ticks().size())
                    .events(CRASH)
                    .tolerate(REPEATED, CRASH)
                    .patience(SHORT_PATIENCE);

            assertThatThrownBy(drill::run)
                    .hasMessageStartingWith("Jobs.appendLate failed the drill. At the event 'crash': The check has not")
                    .hasMessageContainingAll(
                            "The check returned false.",
                            "\nFAILED crash: REPEATED, tolerated; the check did not pass;");
            assertThat(database.number(Reporting.DUPLICATES)).isEqualTo(1);
            assertThat(drill.ticks()).isSorted().doesNotHaveDuplicates().hasSizeGreaterThan(2);
        }
    }

    @Test
    void aFaultFailsWhateverTheCheckSaysUnlessItIsToleratedAtItsEvent() throws Exception {
        try (Database database = new Database(Reporting.SCHEMA)) {
            BeanDrill drill = Reporting.withoutCheck("append", database)
                    .check(() -> true)
                    .events(CRASH, CUT_OFF)
                    .tolerate(OVERLAP, CRASH)
                    .tolerate(REPEATED, CUT_OFF);

            assertThatThrownBy(drill::run)
                    .hasMessageStartingWith("Jobs.append failed the drill. Work overlapped or ran twice.")
                    .hasMessageContainingAll(
                            "add tolerate(REPEATED, CRASH).tolerate(OVERLAP, CUT_OFF).\n",
                            "\nFAILED crash: REPEATED; the check passed;",
                            "\nFAILED cut off: OVERLAP; REPEATED, tolerated; the check passed;",
                            "\nThe members' logs are in ");
            assertThat(database.number(Reporting.DUPLICATES)).isEqualTo(2);
        }
    }

    @Test
    void anOverlapAtAnOrderlyStopFailsWhateverTheCheckSays() {
        Set<String> answers = ConcurrentHashMap.newKeySet();
        BeanDrill drill = Counting.drill()
                .property("frees-at-stop", "counter a")
                .property("spring.main.allow-circular-references", "true")
                .calls((item, port) -> answers.add(Counting.request(port, "/count?name=a")))
                .check(() -> true)
                .events(STOP);

        assertThatThrownBy(drill::run).hasMessageContaining("\nFAILED stop: OVERLAP; the check passed;");
        assertThat(answers).containsExactly("platform thread, JDK proxy");
    }

    @Test
    void workThatStandsStillFailsWhateverTheCheckSays() {
        AtomicInteger onlyPort = new AtomicInteger();
        BeanDrill drill = Counting.drill()
                .calls((item, port) -> {
                    onlyPort.compareAndSet(0, port);
                    Counting.request(onlyPort.get(), "/count?name=a");
                })
                .check(() -> true)
                .events(CRASH)
                .patience(Duration.ofSeconds(20));

        assertThatThrownBy(drill::run)
                .hasMessageContainingAll(
                        "At the event 'crash': The work stands still",
                        "last threw java.net.ConnectException",
                        "\nFAILED crash: the check did not pass;",
                        "ended with its JVM; no next run");
    }

    @Test
    void callsWithDifferentLocksDoNotOverlapAndTheReportSaysThatTheyProveLittle() throws Exception {
        Report report = Counting.drill()
                .property("spring.main.lazy-initialization", "true")
                .calls((item, port) -> Counting.request(port, "/count?name=" + item))
                .check(() -> true)
                .events(STOP)
                .run();

        assertThat(report.overlapped(STOP)).isFalse();
        assertThat(report.toString())
                .endsWith("\nWARNING No lock ran again, so the drill proves little. Let the calls share one lock.");
    }
}
