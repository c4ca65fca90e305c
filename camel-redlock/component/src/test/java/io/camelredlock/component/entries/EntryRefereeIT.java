// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.entries;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.entries.Trial.Defect;
import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.Holder;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.harness.Samples;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.spring.spi.SpringTransactionPolicy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.TransactionStatus;

/**
 * Proves the rule for entering a held lock, on one Redis with default options. It crosses every way to hold, to leave
 * and to enter. A case must end with no overlap, no lost update, a free lock, and exactly the waits and refusals that
 * the manual lists.
 *
 * <p>If the work does not ask for the lock, a second member does, and must not get it before the protected work has
 * ended. In those cases the holder also waits for a second lock, which the second member holds: once after the work has
 * left, and once more before its caller commits.
 *
 * <p>{@code -Dentries.sample=200} runs only so many cases, and {@code -Dentries.only='POLICY-SEDA-.*'} those that
 * match.
 */
@Tag("slow")
@Tag("matrix")
@Tag("camel-contract")
final class EntryRefereeIT {

    static final int AT_ONCE = 40;
    static final String THREADS = "threads";

    private static final int SAMPLE = Integer.getInteger("entries.sample", Integer.MAX_VALUE);
    private static final int REPLAYS = 2;
    private static final String NAME = "${header.name}";

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ExecutorService referees = Executors.newFixedThreadPool(AT_ONCE);
    private final DataSourceTransactionManager manager =
            new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:"));
    private final Map<Trial, Lease> tokens = new ConcurrentHashMap<>();

    private RedisNodes redis;
    private LockContext locks;
    private LockContext secondMember;
    private ProducerTemplate template;

    @BeforeEach
    void start() throws Exception {
        redis = RedisNodes.start(1);
        secondMember = new LockContext(redis).start(TestRoutes.of(r -> {}));
        locks = new LockContext(redis);
        locks.context.getRegistry().bind(THREADS, threads);
        locks.context.getRegistry().bind("required", new SpringTransactionPolicy(manager));
        template = locks.template();
        template.setExecutorService(threads);
        locks.start(TestRoutes.of(r -> {
            holders(r);
            secondLock(r);
            new LeavingRoutes(r, template, threads).addAll();
            entrants(r);
        }));
    }

    @AfterEach
    void stop() {
        referees.shutdownNow();
        locks.close();
        secondMember.close();
        threads.shutdownNow();
        redis.close();
    }

    @TestFactory
    Stream<DynamicTest> theRuleHolds() {
        String only = System.getProperty("entries.only");
        List<EntryCase> cases = only == null
                ? Samples.of(EntryCase.all(), SAMPLE)
                : EntryCase.all().stream()
                        .filter(cell -> cell.toString().matches(only))
                        .toList();
        assertThat(cases).isNotEmpty();
        return Stream.concat(Samples.shuffled(cases).stream().map(this::begin).toList().stream(), controls());
    }

    /** Cases that are broken on purpose, and that the referee must therefore fail. */
    private Stream<DynamicTest> controls() {
        Defect unlocked = Defect.HOLDER_LOCKS_ANOTHER_NAME;
        return Stream.of(
                control(Leaving.SEDA, Entering.USE, unlocked, "overlap"),
                control(Leaving.SEDA, Entering.STEP, unlocked, "lost update"),
                control(Leaving.SPLIT, Entering.STEP, unlocked, "an entry that the manual rules out"),
                control(Leaving.SEDA, Entering.UNASKED_LAST, unlocked, "the lock has ended before its work"),
                control(Leaving.SEDA, Entering.UNASKED_FIRST, unlocked, "the second member came too early"),
                control(
                        Leaving.DIRECT,
                        Entering.USE,
                        Defect.ENTRANT_CRASHES,
                        "a wait or refusal that the manual does not list"),
                control(Leaving.SPLIT, Entering.STEP, Defect.ENTRANT_CRASHES, "an exception that is no refusal"));
    }

    private DynamicTest control(Leaving leaving, Entering entering, Defect defect, String fault) {
        return dynamicTest(
                "control: " + fault,
                () -> assertThat(judge(new EntryCase(Holding.STEP, leaving, entering), defect))
                        .anyMatch(found -> found.startsWith(fault)));
    }

    private DynamicTest begin(EntryCase cell) {
        Future<List<String>> faults = referees.submit(() -> judge(cell, Defect.NONE));
        return dynamicTest(
                cell.toString(),
                () -> assertThat(faults)
                        .as(cell.toString())
                        .succeedsWithin(PATIENCE.multipliedBy(4))
                        .isEqualTo(List.of()));
    }

    private List<String> judge(EntryCase cell, Defect defect) throws Exception {
        Trial trial = play(cell, defect);
        for (int replay = 0; replay < REPLAYS && trial.lacksOnlyAnswers(); replay++) {
            trial = play(cell, defect);
        }
        return trial.faults;
    }

    private Trial play(EntryCase cell, Defect defect) throws Exception {
        Trial trial;
        do {
            trial = new Trial(cell, defect, this::hasLeftFirstMember);
            hold(trial);
            trial.endHolder();
        } while (trial.hasMissedStart());
        trial.awaitEntrants();
        Optional.ofNullable(tokens.remove(trial)).ifPresent(Lease::close);
        if (!cell.entering().asks()) {
            trial.awaitSecondMember();
        }
        engine().acquire(engine().request(trial.name).timeout(PATIENCE))
                .ifPresentOrElse(Lease::close, fault(trial, "the lock stays held"));
        trial.addVerdict();
        return trial;
    }

    /** If Redis does not answer in time, the second member alone must show an early end. */
    private boolean hasLeftFirstMember(String name) {
        Optional<String> first = Optional.of(engine().options().memberId());
        return engine().inspectAsync(name)
                .handle((holder, failure) ->
                        failure == null && !holder.map(Holder::memberId).equals(first))
                .toCompletableFuture()
                .join();
    }

    private static Runnable fault(Trial trial, String text) {
        return () -> trial.faults.add(text);
    }

    private void hold(Trial trial) throws Exception {
        if (!trial.cell.holding().isInCallersTransaction()) {
            lockAndWork(trial);
            return;
        }
        TransactionStatus transaction = manager.getTransaction(null);
        try {
            lockAndWork(trial);
            send("direct:second", trial);
            trial.beforeCommit();
        } finally {
            manager.commit(transaction);
        }
    }

    private void lockAndWork(Trial trial) throws Exception {
        Holding holding = trial.cell.holding();
        if (holding.isOfThread()) {
            Entering.valueOf(holding.way()).call(engine(), trial.name, PATIENCE, () -> send("direct:held", trial));
        } else if (holding == Holding.KEPT) {
            send("direct:keep", trial);
            send("direct:held", trial);
        } else {
            send("direct:hold-" + holding.way(), trial);
        }
    }

    private void secondLock(RouteBuilder r) {
        RedlockPolicy second = policy(PATIENCE);
        second.setResource("${header.second}");
        r.from("direct:second")
                .filter(exchange -> !Trial.of(exchange).cell.entering().asks())
                .process(exchange -> exchange.getMessage().setHeader("second", takenUntilWaitedFor()))
                .to("direct:second-lock");
        r.from("direct:second-lock").policy(second).process(exchange -> {});
    }

    /** Returns a new name, which the second member holds until a waiter subscribes to its release. */
    private String takenUntilWaitedFor() throws InterruptedException {
        String name = UUID.randomUUID().toString();
        Redlock engine = secondMember.component().redlock();
        Lease taken = engine.acquire(engine.request(name).timeout(PATIENCE).autoExtend(true))
                .orElseThrow();
        threads.execute(() -> {
            try (taken) {
                await().dontCatchUncaughtExceptions()
                        .pollInSameThread()
                        .until(() -> !redis.get(0)
                                .ask(node -> node.pubsubChannels("*" + name + "*"))
                                .isEmpty());
            }
        });
        return name;
    }

    private Exchange send(String uri, Trial trial) {
        Exchange sent = template.send(uri, exchange -> {
            exchange.getMessage().setHeader(Trial.HEADER, trial);
            exchange.getMessage().setHeader("name", trial.nameOfHolder());
        });
        if (sent.isFailed()) {
            trial.faults.add("the holder has failed: " + sent.getException());
        }
        return sent;
    }

    private void holders(RouteBuilder r) {
        r.from("direct:hold-STEP").to(step("", PATIENCE)).to("direct:held");
        r.from("direct:hold-POLICY").policy(policy(PATIENCE)).to("direct:held");
        r.from("direct:hold-POLICY_INSIDE_STEP").to(step("", PATIENCE)).to("direct:hold-POLICY");
        r.from("direct:hold-MANUAL")
                .to(step("&scope=manual", PATIENCE))
                .to("direct:held")
                .to(step("&operation=release", PATIENCE));
        r.from("direct:hold-TOKEN")
                .to(step("&scope=manual", PATIENCE))
                .process(e -> tokens.put(Trial.of(e), e.getProperty(RedlockConstants.LEASE, Lease.class)))
                .to("direct:held");
        r.from("direct:hold-POLICY_IN_TRANSACTED")
                .transacted("required")
                .to("direct:keep")
                .to("direct:held");
        r.from("direct:keep").policy(policy(PATIENCE)).process(exchange -> {});
        r.from("direct:held")
                .process(exchange -> askOnSecondMember(Trial.of(exchange)))
                .process(e -> e.getMessage().setHeader("way", Trial.of(e).cell.leaving()))
                .toD("direct:leave-${header.way}")
                .to("direct:second")
                .to("direct:go-on");
        r.from("direct:go-on").process(exchange -> Trial.of(exchange).goOn());
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The trial notices if the work does not run.
    private void askOnSecondMember(Trial trial) {
        if (!trial.cell.entering().asks()) {
            Redlock engine = secondMember.component().redlock();
            threads.submit(() -> engine.use(
                    engine.request(trial.name).timeout(PATIENCE), (lease, signal) -> trial.workOnSecondMember()));
        }
    }

    private void entrants(RouteBuilder r) {
        r.from("direct:enter")
                .process(this::arrive)
                .doTry()
                .toD("direct:enter-${header.entrance}")
                .doCatch(Exception.class)
                .process(e -> Trial.of(e).refused(e.getProperty(Exchange.EXCEPTION_CAUGHT, Exception.class)))
                .end()
                .process(exchange -> Trial.of(exchange).leave());
        for (Duration timeout : Set.copyOf(List.of(Trial.SHORT, Trial.MEDIUM, PATIENCE))) {
            r.from("direct:enter-STEP" + timeout)
                    .errorHandler(r.noErrorHandler())
                    .to(step("", timeout))
                    .process(exchange -> Trial.of(exchange).work());
            r.from("direct:enter-POLICY" + timeout)
                    .errorHandler(r.noErrorHandler())
                    .policy(policy(timeout))
                    .process(exchange -> Trial.of(exchange).work());
        }
        r.from("direct:enter-unasked").process(exchange -> Trial.of(exchange).workUnasked());
        r.from("direct:enter-crash")
                .errorHandler(r.noErrorHandler())
                .throwException(new IllegalArgumentException("on purpose"));
        r.from("direct:enter-call").errorHandler(r.noErrorHandler()).process(exchange -> {
            Trial trial = Trial.of(exchange);
            trial.cell.entering().call(engine(), trial.name, trial.timeout(), trial::work);
        });
    }

    private void arrive(Exchange exchange) throws InterruptedException {
        Trial trial = Trial.of(exchange);
        Entering way = trial.cell.entering();
        String entrance = way.isCall() ? "call" : way.asks() ? way.name() + trial.timeout() : "unasked";
        exchange.getMessage().setHeader("entrance", trial.defect == Defect.ENTRANT_CRASHES ? "crash" : entrance);
        exchange.getMessage().setHeader("name", trial.name);
        trial.arrive();
    }

    private static String step(String options, Duration timeout) {
        return "redlock:order?lockName=" + NAME + "&timeout=" + timeout.toMillis() + "ms" + options;
    }

    private static RedlockPolicy policy(Duration timeout) {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource(NAME);
        policy.setTimeout(timeout.toMillis());
        return policy;
    }

    private Redlock engine() {
        return locks.component().redlock();
    }
}
