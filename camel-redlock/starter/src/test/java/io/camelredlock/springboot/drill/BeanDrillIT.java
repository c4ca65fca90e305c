// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.drill;

import static io.camelredlock.testkit.BeanDrill.Event.CRASH;
import static io.camelredlock.testkit.BeanDrill.Event.CUT_OFF;
import static io.camelredlock.testkit.BeanDrill.Event.REDIS_AWAY;
import static io.camelredlock.testkit.BeanDrill.Event.REDIS_EMPTY;
import static io.camelredlock.testkit.BeanDrill.Event.STOP;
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
                    .run();

            assertThat(report.toString().lines())
                    .map(line -> line.replaceAll("; next run after \\d+ ms$", ""))
                    .containsExactly(
                            "stop: no second member entered; the lock ran again; the held call returned",
                            "crash: no second member entered; the lock ran again; the held call ended with its JVM",
                            "cut off: a second member entered; the lock ran again; the held call threw LeaseLostException",
                            "Redis away: a second member entered; the lock ran again; the held call threw LeaseLostException",
                            "Redis empty: a second member entered; the lock ran again; the held call threw LeaseLostException");
            assertThat(Stream.of(Event.values()).filter(report::overlapped))
                    .containsExactly(CUT_OFF, REDIS_AWAY, REDIS_EMPTY);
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
                    .hasMessageContainingAll("[balance]", "\ncrash: no second member entered; the lock ran again;")
                    .hasMessageNotContaining("cut off");
            assertThat(balance(database)).isEqualTo(broker.sent() - 1);
        }
    }

    private static int balance(Database database) {
        return database.number("SELECT balance FROM wallet");
    }

    @Test
    void aJobThatUpsertsWithItsTokenPasses() throws Exception {
        try (Database database = new Database(Reporting.SCHEMA)) {
            Report report = Reporting.drill("upsert", database).run();

            assertThat(report.toString().lines()).hasSize(5);
            assertThat(Stream.of(Event.values()).filter(report::overlapped))
                    .as("A member that reaches Redis keeps the others out of its job.%n%s", report)
                    .containsExactly(CUT_OFF);
            assertThat(Stream.of(Event.values()).filter(report::repeated))
                    .contains(CRASH, CUT_OFF)
                    .doesNotContain(STOP);
            assertThat(report.toString())
                    .contains("cut off: a second member entered; the tick ran again; the held call ");
        }
    }

    @Test
    void aJobThatAppendsWithoutATransactionFails() throws Exception {
        try (Database database = new Database(Reporting.SCHEMA)) {
            BeanDrill drill = Reporting.drill("append", database).events(CRASH).patience(SHORT_PATIENCE);

            assertThatThrownBy(drill::run)
                    .hasMessageStartingWith("Jobs.append failed the drill. At the event 'crash': The check has not")
                    .hasMessageContainingAll("The check returned false.", "; the tick ran again;");
            assertThat(database.number(Reporting.DUPLICATES)).isEqualTo(1);
        }
    }

    @Test
    void anOverlapAtAnOrderlyStopFailsWhateverTheCheckSays() {
        Set<String> answers = ConcurrentHashMap.newKeySet();
        BeanDrill drill = Counting.drill()
                .property("frees-at-stop", "counter a")
                .property("spring.main.allow-circular-references", "true")
                .calls((item, port) -> answers.add(Counting.request(port, "/count?name=a")))
                .check(() -> true);

        assertThatThrownBy(drill::run)
                .hasMessageContainingAll(
                        "At the event 'stop': Two members overlapped", "\nstop: a second member entered;");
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
                        "the lock did not run again; the held call ended with its JVM; no next run");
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
        assertThat(report.toString()).endsWith("so the drill proves little. Let the calls share one lock.");
    }
}
