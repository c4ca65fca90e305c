// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.clients;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Scanner;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.jspecify.annotations.Nullable;

/**
 * The program behind a {@link ClientProcess}. It reads one order per line and replies with one line. Times are
 * nanoseconds of the wall clock, which all processes share.
 */
final class ClientMain implements ElectionListener {

    private static final Duration QUIET = Duration.ofMillis(10);

    private final String kind;
    private final BlockingQueue<Long> gains = new LinkedBlockingQueue<>();
    private final AtomicLong names = new AtomicLong(1_000_000);
    private @Nullable LockClient client;
    private Runnable giveUp = () -> {};

    private ClientMain(String kind) {
        this.kind = kind;
    }

    public static void main(String[] arguments) throws Exception {
        ClientMain main = new ClientMain(arguments[0]);
        Scanner orders = new Scanner(System.in, StandardCharsets.UTF_8);
        while (orders.hasNextLine()) {
            Object reply = main.execute(orders.nextLine().split(" "));
            Thread.sleep(QUIET.toMillis()); // the reply would take a core from the hand-over that is being measured
            System.out.println(reply);
        }
        System.exit(0);
    }

    @Override
    public void gained(LeaderElection election) {
        gains.add(now());
    }

    /** Unless the order has a result of its own, returns the time at which it began. */
    private Object execute(String[] order) throws Exception {
        long start = now();
        switch (order[0]) {
            case "connect" ->
                client = connect(
                        order[1],
                        order.length > 2
                                ? RedlockOptions.builder()
                                        .extendPeriod(Duration.parse(order[2]))
                                        .build()
                                : RedlockOptions.defaults());
            case "disconnect" -> client().close();
            case "hold" -> hold(Integer.parseInt(order[1]));
            case "names" -> lockNewNames(Integer.parseInt(order[1]), Integer.parseInt(order[2]));
            case "join" -> join(order[1], order.length > 2 ? Integer.parseInt(order[2]) : 0);
            case "contend" -> {
                return contend(millis(order[1]));
            }
            case "unlock", "stop" -> giveUp.run();
            case "start" -> {
                return campaign(order[1]);
            }
            case "gained" -> {
                return gains.take();
            }
            case "lock" -> {
                giveUp = client().lock(kind);
                return now();
            }
            case "race" -> {
                return Race.run(client(), Integer.parseInt(order[1]), millis(order[2]), millis(order[3]));
            }
            default -> throw new IllegalArgumentException("unknown order " + order[0]);
        }
        return start;
    }

    private static Duration millis(String word) {
        return Duration.ofMillis(Long.parseLong(word));
    }

    private LockClient connect(String addresses, RedlockOptions options) {
        return switch (kind) {
            case FanOut.NAME -> new FanOut(addresses);
            case RedissonRedLocks.NAME -> new RedissonRedLocks(addresses);
            default ->
                new Engine(
                        kind,
                        JedisRedlock.connect(
                                JedisOptions.builder().nodes(addresses).build(), options));
        };
    }

    private void hold(int leases) throws InterruptedException {
        for (int i = 0; i < leases; i++) {
            client().hold(Callers.resource(client(), i));
        }
    }

    private void lockNewNames(int count, int callers) throws InterruptedException, ExecutionException {
        Callable<Boolean> caller = () -> {
            for (int i = 0; i < count / callers; i++) {
                Runnable release = client().lock("order-" + names.incrementAndGet());
                try {
                    release.run();
                } catch (QuorumUnreachableException late) {
                    System.err.println("The machine is busy, and Redis gets a release late: " + late.getMessage());
                }
            }
            return true;
        };
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Future<Boolean>> ends = threads.invokeAll(Collections.nCopies(callers, caller));
        threads.shutdown();
        for (Future<Boolean> end : ends) {
            end.get();
        }
    }

    /**
     * Connects as an application does, with a cluster service, and leads so many namespaces with one idle poller each.
     */
    private void join(String addresses, int namespaces) throws Exception {
        RedlockClusterService service = new RedlockClusterService();
        service.setNodes(addresses);
        service.setKeyPrefix("redlock:");
        DefaultCamelContext context = new DefaultCamelContext();
        context.disableJMX();
        context.addService(service);
        RouteBuilder.addRoutes(context, routes -> {
            for (int i = 0; i < namespaces; i++) {
                routes.from("master:idle-" + i + ":scheduler:idle?delay="
                                + (Duration.ofHours(1).toMillis() + i))
                        .stop();
            }
        });
        context.start();
        client = new Engine(kind, service.redlock());
        while (!service.getNamespaces().stream().allMatch(service::isLeader)) {
            Thread.sleep(QUIET.toMillis());
        }
    }

    /** Takes and releases a lock that other processes want too, and returns how often. */
    private long contend(Duration time) throws InterruptedException {
        long holds = 0;
        for (long end = System.nanoTime() + time.toNanos(); System.nanoTime() - end < 0; holds++) {
            client().lock(kind).run();
        }
        return holds;
    }

    private long campaign(String namespace) {
        LeaderElection election = ((Engine) client()).redlock().election(namespace, this);
        CompletableFuture<?> drained = CompletableFuture.completedFuture(namespace);
        giveUp = () -> election.stop(drained);
        long start = now();
        election.start();
        return start;
    }

    private LockClient client() {
        return Objects.requireNonNull(client, "not connected");
    }

    private static long now() {
        return ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now());
    }
}
