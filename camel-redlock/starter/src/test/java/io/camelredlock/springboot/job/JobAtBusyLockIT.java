// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.job;

import static io.camelredlock.springboot.job.JobMembers.soon;
import static java.util.concurrent.TimeUnit.DAYS;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LockTakenException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.springboot.OncePerTick;
import io.camelredlock.springboot.WithLock;
import io.camelredlock.springboot.job.JobMembers.Noting;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.apache.camel.CamelExecutionException;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.ProcessorDefinition;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Jobs ask for a lock that stays busy for longer than the default timeout. That timeout cannot be shortened, because
 * one that the user has set always counts. So one application plays all cases at once.
 */
@Tag("slow")
@Tag("lengthy")
final class JobAtBusyLockIT {

    private static final String THREADS = "spring.task.scheduling.pool.size=20";
    private static final Duration LONG = Duration.ofMinutes(2);

    @AutoClose
    private final JobMembers members = new JobMembers(1);

    static class Stock {

        @WithLock("stock")
        public boolean update() {
            return true;
        }

        @WithLock(value = "stock", timeout = "31s")
        public boolean updateInTime() {
            return true;
        }

        @WithLock(value = "stock", permits = 2)
        public boolean updateWithPermit() {
            return true;
        }

        @Scheduled(cron = "0 0 4 1 1 *")
        @OncePerTick("stock")
        public void count() {}
    }

    abstract static class Asking extends Noting {

        @Autowired
        Stock stock;

        @Autowired
        Redlock redlock;

        void ask(String way, Callable<Boolean> call) throws Exception {
            note("asks " + way);
            try {
                note((call.call() ? "got " : "gave up ") + way);
            } catch (LockTakenException | CamelExecutionException busy) {
                boolean isOfLock =
                        busy instanceof LockTakenException || busy.getCause() instanceof LockNotAcquiredException;
                note("gave up " + way + (isOfLock ? "" : " at " + busy.getCause()));
            }
        }
    }

    static class Daily extends Asking {

        @Scheduled(fixedRate = 10_000, timeUnit = DAYS)
        @OncePerTick("annotation")
        public void annotation() throws Exception {
            ask("annotation", stock::update);
        }

        @Scheduled(fixedRate = 10_000, timeUnit = DAYS)
        @OncePerTick("permit")
        public void permit() throws Exception {
            ask("permit", stock::updateWithPermit);
        }
    }

    static class Others extends Asking {

        @Autowired
        ProducerTemplate camel;

        @Scheduled(fixedRate = 10_000, timeUnit = DAYS)
        @OncePerTick("use")
        public void use() throws Exception {
            ask("use", () -> redlock.use(redlock.request("stock", "use"), (_, _) -> true));
        }

        @Scheduled(fixedRate = 10_000, timeUnit = DAYS)
        @OncePerTick("job")
        public void job() throws Exception {
            ask("job", () -> {
                stock.count();
                return true;
            });
        }

        @Scheduled(fixedRate = 10_000, timeUnit = DAYS)
        @OncePerTick("send")
        public void send() throws Exception {
            soon().until(camel.getCamelContext()::isStarted);
            ask("send", () -> camel.requestBody("direct:stock", true, Boolean.class));
        }

        @Scheduled(fixedRate = 10_000, timeUnit = DAYS)
        @OncePerTick("chosen")
        public void chosen() throws Exception {
            ask("chosen", stock::updateInTime);
        }

        @Scheduled(fixedRate = 10_000, timeUnit = DAYS)
        @OncePerTick("try")
        public void tryUse() throws Exception {
            ask(
                    "try",
                    () -> redlock.tryUse(redlock.request("stock"), (_, _) -> true)
                            .isPresent());
        }

        @Scheduled(fixedRate = 10_000, timeUnit = DAYS)
        @OncePerTick("nested")
        public void nested() throws Exception {
            ask("nested", () -> redlock.use(redlock.request("outer"), (_, _) -> stock.update()));
        }

        @Scheduled(fixedRate = 10_000, timeUnit = DAYS)
        @OncePerTick("transaction")
        public void transaction() throws Exception {
            TransactionTemplate transaction = new TransactionTemplate(
                    new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")));
            ask("transaction", () -> transaction.execute(_ -> stock.update()));
        }

        /** Its wait must not keep the scheduler's thread from other methods for an hour. */
        @Scheduled(fixedRate = 10_000)
        @OncePerTick("frequent")
        public void frequent() throws Exception {
            if (members.notes("asks frequent").isEmpty()) {
                ask("frequent", stock::update);
            }
        }
    }

    static class Routes extends RouteBuilder {

        @Autowired
        JobMembers members;

        @Autowired
        Stock stock;

        @Override
        public void configure() {
            onException(LockNotAcquiredException.class, LockTakenException.class)
                    .process(exchange -> members.notes.add("gave up " + exchange.getFromRouteId()));
            job("step", "1d").to("redlock:stock").to("direct:got");
            job("bean", "1d").process(_ -> stock.update()).to("direct:got");
            job("frequentStep", "10s").to("redlock:stock").to("direct:got");
            job("nestedStep", "1d").to("redlock:outerStep").to("redlock:stock").to("direct:got");
            from("direct:stock").to("redlock:stock");
            from("direct:got").process(exchange -> members.notes.add("got " + exchange.getFromRouteId()));
        }

        private ProcessorDefinition<?> job(String name, String period) {
            return from("timer:" + name + "?delay=0&period=" + period)
                    .routeId(name)
                    .filter(_ -> members.notes("asks " + name).isEmpty())
                    .to("redlock:" + name + "?operation=oncePerTick")
                    .process(_ -> members.notes.add("asks " + name));
        }
    }

    @Test
    void aJobWaitsUntilItsNextTickUnlessItMayBeInADeadlockOrHasChosenOtherwise() throws InterruptedException {
        List<Lease> busy = occupyStock();

        members.start(List.of(Stock.class, Daily.class, Others.class, Routes.class), THREADS);

        members.awaitNotes("asks", 14);
        soon().atMost(LONG).until(() -> members.notes("gave up").size() >= 7);
        soon().during(Duration.ofSeconds(10)).until(() -> true);
        busy.forEach(Lease::release);
        soon().until(() -> members.notes("g").size() >= 14);
        assertThat(ways("got "))
                .as("%s", members.notes)
                .containsExactlyInAnyOrder("annotation", "use", "permit", "job", "send", "step", "bean");
        assertThat(ways("gave up "))
                .containsExactlyInAnyOrder(
                        "chosen", "try", "nested", "transaction", "frequent", "frequentStep", "nestedStep");
    }

    @Test
    void aStopEndsTheLongerWait() throws InterruptedException {
        occupyStock();
        ConfigurableApplicationContext member = members.start(
                List.of(Stock.class, Daily.class, Routes.class),
                THREADS,
                "spring.lifecycle.timeout-per-shutdown-phase=10m",
                "camel.main.shutdown-timeout=600");
        members.awaitNotes("asks", 6);
        soon().atMost(LONG)
                .during(RedlockOptions.DEFAULT_TIMEOUT.plusSeconds(5))
                .until(() -> true);
        assertThat(ways("gave up ")).doesNotContain("annotation", "permit", "step", "bean");

        Thread stop = Thread.startVirtualThread(member::close);

        soon().until(() -> !stop.isAlive());
        assertThat(ways("gave up ")).contains("annotation", "permit", "step", "bean");
    }

    private List<String> ways(String outcome) {
        return members.notes(outcome).stream()
                .map(note -> note.substring(outcome.length()))
                .toList();
    }

    /** Takes the lock, which is also the first permit, and the second permit. */
    private List<Lease> occupyStock() throws InterruptedException {
        Redlock other = members.start(List.of()).getBean(Redlock.class);
        return List.of(
                other.acquire(other.request("stock").autoExtend(true)).orElseThrow(),
                other.acquire(other.request("stock#2").autoExtend(true)).orElseThrow());
    }
}
