// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.routes;

import io.camelredlock.benchmarks.clients.Samples;
import io.camelredlock.component.RedlockClusterService;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.RoutesBuilder;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.jspecify.annotations.Nullable;

/** A member with default options, and threads that feed its routes as a broker's consumers would. */
public final class Application implements AutoCloseable {

    private final DefaultCamelContext context = new DefaultCamelContext();
    private final ExecutorService consumers = Executors.newCachedThreadPool();
    private final Semaphore dequeued = new Semaphore(0);
    private final ProducerTemplate template;

    public Application(String redis, RoutesBuilder routes) throws Exception {
        RedlockClusterService service = new RedlockClusterService();
        service.setNodes(redis);
        service.setKeyPrefix("redlock:");
        context.disableJMX();
        context.addService(service);
        context.addRoutes(routes);
        context.start();
        template = context.createProducerTemplate();
    }

    public static List<String> newKeys(int count) {
        return Stream.generate(UUID::randomUUID)
                .limit(count)
                .map(UUID::toString)
                .toList();
    }

    /** Sends each body to {@code direct:ROUTE} once. The result has the time of each, and fails if an exchange does. */
    public CompletableFuture<Samples> send(String route, List<?> bodies, int threads) {
        Queue<?> backlog = new ConcurrentLinkedQueue<>(bodies);
        return send(route, backlog::poll, threads);
    }

    /** Sends the same body again and again, until this value of {@link System#nanoTime}. */
    public CompletableFuture<Samples> repeat(String route, Object body, int threads, long endNanos) {
        return send(route, () -> System.nanoTime() - endNanos < 0 ? body : null, threads);
    }

    /**
     * Puts the bodies into a {@code seda:} queue whose consumers call {@code direct:ROUTE}, and waits until all have
     * succeeded, so a failure lets the benchmark time out. The queue is so large that it is never half full.
     */
    public void sendThroughQueue(String route, List<?> bodies, int concurrentConsumers) {
        String id = route + "-" + concurrentConsumers;
        String queue = "seda:" + id + "?size=1000000&concurrentConsumers=" + concurrentConsumers;
        if (context.getRoute(id) == null) {
            addRoute(routes ->
                    routes.from(queue).routeId(id).to("direct:" + route).process(any -> dequeued.release()));
        }
        var endpoint = context.getEndpoint(queue);
        bodies.forEach(body -> template.sendBody(endpoint, body));
        dequeued.acquireUninterruptibly(bodies.size());
    }

    private void addRoute(LambdaRouteBuilder route) {
        try {
            RouteBuilder.addRoutes(context, route);
        } catch (Exception refused) {
            throw new IllegalStateException(refused);
        }
    }

    private CompletableFuture<Samples> send(String route, Supplier<@Nullable Object> backlog, int threads) {
        CompletableFuture<Samples> all = CompletableFuture.completedFuture(new Samples());
        for (int thread = 0; thread < threads; thread++) {
            all = all.thenCombine(
                    CompletableFuture.supplyAsync(() -> consume(route, backlog), consumers), (sum, more) -> {
                        sum.addAll(more);
                        return sum;
                    });
        }
        return all;
    }

    private Samples consume(String route, Supplier<@Nullable Object> backlog) {
        var endpoint = context.getEndpoint("direct:" + route);
        Samples times = new Samples();
        for (Object body = backlog.get(); body != null; body = backlog.get()) {
            long sent = System.nanoTime();
            template.sendBody(endpoint, body);
            times.add(System.nanoTime() - sent);
        }
        return times;
    }

    @Override
    public void close() {
        consumers.shutdownNow();
        context.stop();
    }
}
