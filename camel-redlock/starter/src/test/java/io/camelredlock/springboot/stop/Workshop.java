// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.stop;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.recipes.Once;
import io.camelredlock.springboot.WithLock;
import io.camelredlock.springboot.stop.StopCase.Place;
import io.camelredlock.springboot.stop.StopCase.Way;
import jakarta.annotation.PreDestroy;
import jakarta.jms.MessageListener;
import jakarta.jms.TextMessage;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.stream.Stream;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.cluster.CamelClusterEventListener;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/**
 * The application of the twin test. A job has two parts, each under the lock: the first runs when the stop begins, and
 * the second asks for its lock afterwards. Without nodes, the same code runs without locks. No time-out ends a stop
 * before the test's patience.
 */
@EnableAutoConfiguration
@EnableAsync
@EnableScheduling
@Import({Workshop.Jobs.class, Workshop.Entrances.class, Workshop.Annotated.class})
class Workshop extends RouteBuilder {

    static final String NO_NODES = "none";

    private static final Duration FIRST_PART = Duration.ofMillis(700);
    private static final Duration SECOND_PART = Duration.ofMillis(200);

    private final MemoryQueue queue = new MemoryQueue();
    private final Jobs jobs;

    Workshop(Jobs jobs) {
        this.jobs = jobs;
    }

    /** Takes the nodes, the folder of the board, the place and the ways. */
    public static void main(String... arguments) throws Exception {
        start(
                arguments[0],
                new Board(Path.of(arguments[1])),
                Place.valueOf(arguments[2]),
                Stream.of(arguments).skip(3).map(Way::valueOf).toList());
        new CountDownLatch(1).await();
    }

    static ConfigurableApplicationContext start(String nodes, Board board, Place place, List<Way> ways)
            throws Exception {
        ConfigurableApplicationContext spring = new SpringApplicationBuilder(Workshop.class)
                .web(place == Place.HTTP_REQUEST ? WebApplicationType.SERVLET : WebApplicationType.NONE)
                .properties(
                        nodes.equals(NO_NODES) ? "workshop.locks=false" : "camel.cluster.redlock.nodes=" + nodes,
                        "workshop.board=" + board.folder(),
                        "workshop.place=" + place,
                        "server.address=127.0.0.1",
                        "server.port=0",
                        "spring.main.banner-mode=off",
                        "logging.level.root=warn",
                        "camel.main.shutdown-timeout=3600",
                        "spring.lifecycle.timeout-per-shutdown-phase=1h",
                        "spring.task.scheduling.pool.size=8",
                        "spring.task.execution.shutdown.await-termination=" + (place == Place.AWAITED_ASYNC),
                        "spring.task.execution.shutdown.await-termination-period=1h")
                .run();
        for (Way way : ways) {
            spring.getBean(Workshop.class).begin(spring, place, way);
        }
        return spring;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the job reports to the board
    private void begin(ApplicationContext spring, Place place, Way way) throws Exception {
        switch (place) {
            case ROUTE -> spring.getBean(ProducerTemplate.class).sendBody("seda:jobs", way);
            case HTTP_REQUEST -> {
                String port = spring.getEnvironment().getProperty("local.server.port");
                HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/jobs/" + way))
                        .version(HttpClient.Version.HTTP_1_1)
                        .build();
                HttpClient.newHttpClient().sendAsync(request, HttpResponse.BodyHandlers.discarding());
            }
            case MESSAGE_LISTENER -> queue.send(way.name());
            case ASYNC, AWAITED_ASYNC -> spring.getBean(Entrances.class).later(way);
            case SCHEDULER -> spring.getBean(TaskScheduler.class).schedule(() -> jobs.run(way), Instant.now());
            case OWN_THREAD -> jobs.threads.execute(() -> jobs.run(way));
            case VIEW_LISTENER -> jobs.serveWhileLeading();
        }
    }

    @Override
    public void configure() {
        errorHandler(noErrorHandler());
        from("seda:jobs?concurrentConsumers=7&pollTimeout=50")
                .process(exchange -> jobs.run(exchange.getMessage().getBody(Way.class)));
        from("direct:work")
                .process(exchange ->
                        exchange.getMessage().getBody(Runnable.class).run());
        if (jobs.hasLocks) {
            from("direct:STEP").to("redlock:STEP", "direct:work");
            RedlockPolicy policy = new RedlockPolicy();
            policy.setResource("POLICY");
            from("direct:POLICY").policy(policy).to("direct:work");
        }
    }

    @Bean
    @ConditionalOnProperty(name = "workshop.place", havingValue = "MESSAGE_LISTENER")
    DefaultMessageListenerContainer listeners() {
        DefaultMessageListenerContainer container = new DefaultMessageListenerContainer();
        container.setConnectionFactory(queue.connections());
        container.setDestinationName("jobs");
        container.setConcurrentConsumers(5);
        container.setMessageListener((MessageListener) message ->
                jobs.attempt("receive", () -> jobs.run(Way.valueOf(((TextMessage) message).getText()))));
        return container;
    }

    @RestController
    static class Entrances {

        private final Jobs jobs;

        Entrances(Jobs jobs) {
            this.jobs = jobs;
        }

        @GetMapping("/jobs/{way}")
        void request(@PathVariable("way") Way way) {
            jobs.run(way);
        }

        @Async
        void later(Way way) {
            jobs.run(way);
        }
    }

    @ConditionalOnProperty(name = "workshop.locks", matchIfMissing = true)
    static class Annotated {

        @WithLock("ANNOTATION")
        void run(Runnable part) {
            part.run();
        }
    }

    interface Action {
        void run() throws Exception;
    }

    static class Jobs {

        private final ExecutorService threads = Executors.newCachedThreadPool();
        private final ApplicationContext spring;
        private final Board board;
        private final boolean hasLocks;
        private boolean isServing;

        /** A control sets this, to fail the next request for a lock. */
        volatile Runnable beforeLock = () -> {};

        Jobs(
                ApplicationContext spring,
                @Value("${workshop.board}") String board,
                @Value("${workshop.locks:true}") boolean hasLocks) {
            this.spring = spring;
            this.board = new Board(Path.of(board));
            this.hasLocks = hasLocks;
        }

        void run(Way way) {
            Locks locks = hasLocks
                    ? new Locks(
                            spring.getBean(Redlock.class),
                            spring.getBean(Annotated.class),
                            spring.getBean(ProducerTemplate.class))
                    : null;
            for (String part : List.of("first", "second")) {
                Runnable work = () -> {
                    board.post(way + " works");
                    board.awaitNote("stop");
                    work(part.equals("first") ? FIRST_PART : SECOND_PART);
                    board.remove(way + " works");
                };
                attempt(
                        way + " " + part,
                        locks == null
                                ? work::run
                                : () -> {
                                    beforeLock.run();
                                    locks.run(way, part, work);
                                });
            }
            board.post(way + " ended");
        }

        void attempt(String name, Action action) {
            try {
                action.run();
                board.post(name + " finished");
            } catch (Exception failure) {
                board.post(name + " " + failure.getClass().getSimpleName());
            }
        }

        void serveWhileLeading() throws Exception {
            if (hasLocks) {
                spring.getBean(RedlockClusterService.class)
                        .getView(Way.LEADERSHIP.name())
                        .addEventListener((CamelClusterEventListener.Leadership)
                                (view, leader) -> serve(leader != null && leader.isLocal()));
            } else {
                serve(true);
            }
        }

        /** The service takes time to stop. */
        private synchronized void serve(boolean wanted) {
            if (wanted) {
                board.post(Way.LEADERSHIP + " works");
            } else if (isServing) {
                work(FIRST_PART);
                Stream.of(" first finished", " second finished", " ended")
                        .forEach(note -> board.post(Way.LEADERSHIP + note));
                board.remove(Way.LEADERSHIP + " works");
            }
            isServing = wanted;
        }

        /** No event could end the work, because a stop that waits for it sends none. */
        private static void work(Duration length) {
            Board.soon().pollDelay(length).until(() -> true);
        }

        @PreDestroy
        void close() throws InterruptedException {
            serve(false);
            threads.shutdown();
            threads.awaitTermination(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private record Locks(Redlock engine, Annotated annotated, ProducerTemplate routes) {

        void run(Way way, String part, Runnable work) throws Exception {
            switch (way) {
                case STEP, POLICY -> routes.sendBody("direct:" + way, work);
                case ANNOTATION -> annotated.run(work);
                case USE -> engine.use(engine.request("USE"), (lease, signal) -> done(work));
                case ONCE ->
                    assertThat(new Once(engine, "ONCE").run(part, (lease, signal) -> done(work)))
                            .isPresent();
                case LOCK -> {
                    Lock lock = engine.lock("LOCK");
                    lock.lock();
                    try {
                        work.run();
                    } finally {
                        lock.unlock();
                    }
                }
                case ACQUIRE -> {
                    Lease lease = engine.acquire(engine.request("ACQUIRE").autoExtend(true))
                            .orElseThrow();
                    try (lease) {
                        work.run();
                    }
                }
                case LEADERSHIP -> throw new IllegalArgumentException("only a view listener leads");
            }
        }

        private static boolean done(Runnable work) {
            work.run();
            return true;
        }
    }
}
