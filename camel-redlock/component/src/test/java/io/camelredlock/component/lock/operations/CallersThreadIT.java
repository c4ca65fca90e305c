// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.OneLockContext;
import io.camelredlock.core.Lease;
import io.netty.channel.DefaultEventLoop;
import io.netty.util.concurrent.DefaultEventExecutor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.camel.AsyncCallback;
import org.apache.camel.AsyncProcessor;
import org.apache.camel.AsyncProducer;
import org.apache.camel.Exchange;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.support.AsyncProcessorSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A lock step waits on the thread that has called it, unless that is an event loop or the user asks otherwise. */
@Tag("camel-contract")
final class CallersThreadIT extends OneLockContext {

    private static final ThreadLocal<String> USER = new ThreadLocal<>();
    private static final String LOCK = "redlock:orders";
    private static final int CALLS = 20;

    private final ExecutorService callers = Executors.newCachedThreadPool();
    private final DefaultEventLoop loop = new DefaultEventLoop();
    private final DefaultEventExecutor connection = new DefaultEventExecutor();

    @AfterEach
    void endThreads() {
        callers.shutdownNow();
        connection.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
        loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
    }

    @ParameterizedTest
    @ValueSource(strings = {LOCK, LOCK + "?permits=2", "direct:policy"})
    void eachCallerKeepsItsUser(String lock) throws Exception {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource("orders");
        startRoutes(r -> {
            r.from("direct:policy").policy(policy).to("direct:answer");
            r.from("direct:answer").delay(5).syncDelayed().setBody(any -> String.valueOf(USER.get()));
            r.from("direct:in").to(lock).to("direct:answer");
        });
        List<String> users =
                IntStream.range(0, CALLS).mapToObj(i -> "user-" + i).toList();

        List<CompletableFuture<String>> answers = users.stream()
                .map(user -> CompletableFuture.supplyAsync(
                        () -> {
                            USER.set(user);
                            return locks.template().requestBody("direct:in", "", String.class);
                        },
                        callers))
                .toList();

        assertThat(answers).map(CompletableFuture::join).isEqualTo(users);
    }

    /** The holder waits in another queue, so it does not need the thread of its waiters. */
    @Test
    void aQueueThatPassesItsLocksToAnotherKeepsItsThread() throws Exception {
        startRoutes(r -> {
            r.from("seda:in")
                    .process(this::logIn)
                    .to(LOCK)
                    .process(this::checkUser)
                    .to("seda:work");
            r.from("seda:work").delay(20).syncDelayed().log("shipped");
        });

        send("seda:in", CALLS);

        assertThatAllKeptTheirUser(CALLS);
    }

    /** The work of the whole backlog takes longer than one exchange may wait. */
    @Test
    void aBacklogWaitsInItsQueueAndKeepsItsOrder() throws Exception {
        startRoutes(r -> r.from("seda:in")
                .to(LOCK + "?timeout=1500ms")
                .delay(50)
                .syncDelayed()
                .process(item -> locks.journal.write(item.getMessage().getBody(String.class))));

        send("seda:in", 50);

        await().until(() ->
                locks.journal.has("49") || locks.context.getInflightRepository().size() > 1);
        assertThat(locks.journal.entries())
                .isEqualTo(IntStream.range(0, 50).mapToObj(String::valueOf).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"own lock", "lock of the whole"})
    void aParallelSplitOpensNoMorePartsThanItHasThreads(String shape) throws Exception {
        boolean sharesLock = shape.equals("lock of the whole");
        AtomicInteger open = new AtomicInteger();
        AtomicInteger mostOpen = new AtomicInteger();
        ExecutorService pool = locks.context.getExecutorServiceManager().newFixedThreadPool(this, "parts", 4);
        startRoutes(r -> r.from("direct:in")
                .to(sharesLock ? LOCK : "log:no lock")
                .split(r.body())
                .streaming()
                .executorService(pool)
                .shareUnitOfWork(sharesLock)
                .process(part -> mostOpen.accumulateAndGet(open.incrementAndGet(), Math::max))
                .process(this::logIn)
                .to(LOCK)
                .delay(5)
                .syncDelayed()
                .process(this::checkUser)
                .process(part -> open.decrementAndGet()));

        locks.template().sendBody("direct:in", Collections.nCopies(50, "line"));

        assertThatAllKeptTheirUser(50);
        assertThat(mostOpen).hasValueBetween(2, 4);
    }

    /** There are more jobs than Quartz has threads. */
    @Test
    void quartzRunsEachJobOnItsOwnThread() throws Exception {
        startRoutes(r -> IntStream.range(0, CALLS)
                .forEach(job -> r.from("quartz:job-" + job + "?trigger.repeatCount=0&trigger.repeatInterval=1")
                        .process(this::logIn)
                        .to(LOCK)
                        .process(this::checkUser)
                        .delay(10)
                        .log("reported")));

        assertThatAllKeptTheirUser(CALLS);
    }

    /** There are more requests than the server has threads, and the holder goes on in another pool. */
    @Test
    void anHttpServerAnswersEachRequestOnItsOwnThread() throws Exception {
        startRoutes(r -> r.from("direct:in")
                .process(this::logIn)
                .to(LOCK)
                .process(this::checkUser)
                .delay(10)
                .log("stored"));
        AsyncProducer route = locks.context.getEndpoint("direct:in").createAsyncProducer();
        route.start();
        ExecutorService pool = locks.context.getExecutorServiceManager().newFixedThreadPool(this, "http", 3);
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), CALLS);
        server.setExecutor(pool);
        server.createContext("/", request -> {
            Exchange exchange = route.getEndpoint().createExchange();
            route.process(exchange, sync -> {
                try (request) {
                    request.sendResponseHeaders(exchange.isFailed() ? 500 : 200, -1);
                } catch (IOException broken) {
                    throw new UncheckedIOException(broken);
                }
            });
        });
        server.start();
        try {
            URI address = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
            HttpClient client = HttpClient.newHttpClient();
            List<CompletableFuture<HttpResponse<Void>>> responses = Stream.generate(() -> client.sendAsync(
                            HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.discarding()))
                    .limit(CALLS)
                    .toList();

            assertThat(responses).allMatch(response -> response.join().statusCode() == 200);
            assertThatAllKeptTheirUser(CALLS);
        } finally {
            server.stop(0);
        }
    }

    /** Thousands of callers may wait at once. Load can only make the count smaller. */
    @Test
    void aWaitingCallerSeldomWakes() throws Exception {
        startRoutes(r -> r.from("direct:in").to(LOCK));
        Lease theirs = locks.keptByOther("orders");
        Thread caller = Thread.ofPlatform().start(() -> locks.send("direct:in"));
        LongSupplier waits = () -> ManagementFactory.getThreadMXBean()
                .getThreadInfo(caller.threadId())
                .getWaitedCount();
        await().until(() -> locks.component().redlock().waiters() == 1);
        long before = waits.getAsLong();

        await().during(Duration.ofSeconds(2)).until(caller::isAlive);

        assertThat(waits.getAsLong() - before).isLessThan(10);
        theirs.release();
        caller.join();
    }

    /** A client of Netty or Vert.x delivers each reply on its loop, also that of the holder. */
    @Test
    void aWaiterFreesAnEventLoop() throws Exception {
        startRoutes(r -> r.from("direct:in")
                .process(replyOn(loop))
                .to(LOCK + "?timeout=20s")
                .process(replyOn(loop))
                .process(locks.journal.step("done")));

        List<CompletableFuture<Exchange>> calls =
                Stream.generate(() -> locks.sendAsync("direct:in")).limit(5).toList();

        assertThat(calls)
                .allSatisfy(call -> assertThat(call.join().getException()).isNull());
        assertThat(locks.journal.count("done")).isEqualTo(5);
    }

    /** camel-netty gives each connection such a thread, whose next line may begin as soon as the thread is free. */
    @Test
    void aThreadOfNettysPoolForBlockingWorkKeepsItsOrder() throws Exception {
        startRoutes(r -> r.from("direct:in")
                .process(this::logIn)
                .to(LOCK + "?lockName=order-${body}")
                .process(line -> locks.journal.write(line.getMessage().getBody() + " of " + USER.get())));
        AsyncProducer route = locks.context.getEndpoint("direct:in").createAsyncProducer();
        route.start();
        List<String> expected = new ArrayList<>();

        for (int number = 0; number < CALLS; number++) {
            Exchange line = route.getEndpoint().createExchange();
            line.getMessage().setBody(number);
            expected.add(number + " of " + line.getExchangeId());
            connection.execute(() -> route.process(line, sync -> {}));
        }

        await().until(() -> locks.journal.entries().size() == CALLS);
        assertThat(locks.journal.entries()).isEqualTo(expected);
    }

    @Test
    void aStepThatInsistsKeepsEvenAnEventLoop() throws Exception {
        startRoutes(r -> r.from("direct:in")
                .process(replyOn(loop))
                .to(LOCK + "?synchronous=true")
                .setBody(any -> loop.inEventLoop()));

        assertThat(locks.send("direct:in").getMessage().getBody()).isEqualTo(true);
    }

    @Test
    void anAsynchronousStepFreesItsConsumer() throws Exception {
        startRoutes(r -> r.from("seda:in")
                .to(LOCK + "?synchronous=false")
                .process(any -> locks.journal.write(Thread.currentThread().getName())));
        Lease theirs = locks.heldByOther("orders");
        send("seda:in", 3);
        await().until(() -> locks.context.getInflightRepository().size() == 3);

        theirs.release();

        await().until(() -> locks.journal.entries().size() == 3);
        assertThat(locks.journal.entries()).allMatch(thread -> thread.contains("RedlockRoutes"));
    }

    /** A step that goes on in the pool after a moment, as an asynchronous client does. */
    static AsyncProcessor replyOn(ScheduledExecutorService pool) {
        return new AsyncProcessorSupport() {
            @Override
            @SuppressWarnings("FutureReturnValueIgnored") // the test misses an exchange that does not go on
            public boolean process(Exchange exchange, AsyncCallback callback) {
                pool.schedule(() -> callback.done(false), 100, TimeUnit.MILLISECONDS);
                return false;
            }
        };
    }

    private void send(String queue, int items) {
        ProducerTemplate template = locks.template();
        IntStream.range(0, items).forEach(item -> template.sendBody(queue, item));
    }

    private void logIn(Exchange exchange) {
        USER.set(exchange.getExchangeId());
    }

    private void checkUser(Exchange exchange) {
        locks.journal.write(exchange.getExchangeId().equals(USER.get()) ? "kept" : "lost");
    }

    private void assertThatAllKeptTheirUser(int exchanges) {
        await().until(() -> locks.journal.entries().size() == exchanges);
        assertThat(locks.journal.entries()).containsOnly("kept");
    }
}
