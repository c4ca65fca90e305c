// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.routes;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockClusterView;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Scanner;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.cluster.CamelClusterService;
import org.apache.camel.component.file.cluster.FileLockClusterService;
import org.apache.camel.component.kubernetes.cluster.KubernetesClusterService;
import org.apache.camel.component.zookeeper.cluster.ZooKeeperClusterService;
import org.apache.camel.impl.DefaultCamelContext;

/**
 * A JVM with {@code master:} routes, each in a namespace of its own and with a message every 10 ms. It reads one order
 * a line, and answers each with a number. Times are those of {@link System#nanoTime}, which all JVMs of a machine
 * share.
 */
public final class RouteMember {

    /** The cluster services. Each has its default options, except as its name says. */
    public enum Service {
        REDLOCK,
        REDLOCK_BALANCED,
        REDLOCK_CLUSTER_ACTIONS,
        REDLOCK_FAILOVER_PRESET,
        REDLOCK_PRESET_TTL_12_S,
        REDLOCK_PRESET_TTL_9_S,
        /** Also has a {@code maxTtl} of 20 s. */
        REDLOCK_TTL_3_S,
        /** Its address is the name of a group of {@link KubernetesPods}. */
        KUBERNETES,
        /** The lease lasts as long as our shortest ttl. Each of the three timings is a fifth of its default. */
        KUBERNETES_LEASE_3_S,
        FILE_LOCK,
        /** Looks at the lock ten times as often as by default. */
        FILE_LOCK_EVERY_SECOND,
        /** The session lasts as long as our lease, instead of a minute. */
        ZOOKEEPER_10_S_SESSION
    }

    /** Two messages of a route that are over a second apart. */
    private record Gap(long beforeNanos, long afterNanos) {}

    private final CamelContext context = new DefaultCamelContext();
    private AtomicLongArray first = new AtomicLongArray(0);
    private AtomicLongArray last = new AtomicLongArray(0);
    private volatile Gap latestGap = new Gap(0, 0);

    private RouteMember() {}

    public static void main(String[] arguments) throws Exception {
        // Camel's threads would keep a failed member alive, and the benchmark would wait for its reply.
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            System.exit(1);
        });
        RouteMember member = new RouteMember();
        Scanner orders = new Scanner(System.in, StandardCharsets.UTF_8);
        while (orders.hasNextLine()) {
            System.out.println(member.obey(orders.nextLine().split(" ", 4)));
        }
        System.exit(0);
    }

    private long obey(String[] order) throws Exception {
        switch (order[0]) {
            case "start" -> start(Service.valueOf(order[1]), Integer.parseInt(order[2]), order[3]);
            case "stop" -> context.stop();
            case "resign" -> admin().resign("job" + order[1]);
            case "pause" -> pause("job" + order[1]);
            case "resume" -> admin().resume("job" + order[1]);
            case "forget" -> IntStream.range(0, first.length()).forEach(route -> first.set(route, 0));
            default -> {
                return answer(order);
            }
        }
        return System.nanoTime();
    }

    /**
     * {@code first} and {@code last} give the time of a route's first and last message, and {@code term} its fencing
     * token; 0 if it has none.
     */
    private long answer(String[] question) throws Exception {
        return switch (question[0]) {
            case "first" -> first.get(Integer.parseInt(question[1]));
            case "last" -> last.get(Integer.parseInt(question[1]));
            case "beforeGap" -> latestGap.beforeNanos();
            case "afterGap" -> latestGap.afterNanos();
            case "term" ->
                ((RedlockClusterView) cluster().getView("job" + question[1]))
                        .fencingToken()
                        .orElse(0);
            case "ttl" -> cluster().redlock().options().ttl().toMillis();
            default -> throw new IllegalArgumentException("unknown order " + question[0]);
        };
    }

    private RedlockClusterService cluster() {
        return Objects.requireNonNull(context.hasService(RedlockClusterService.class));
    }

    private RedlockAdmin admin() {
        return new RedlockAdmin(context, null, "a benchmark");
    }

    /** Returns when the work has stopped on all members. */
    private void pause(String namespace) throws InterruptedException {
        admin().pause(namespace, "a measurement", "1m");
        while ("pausing".equals(admin().pauseStatus(namespace).get("state"))) {
            Thread.sleep(10);
        }
    }

    private void start(Service service, int routes, String address) throws Exception {
        first = new AtomicLongArray(routes);
        last = new AtomicLongArray(routes);
        context.addService(create(service, address));
        RouteBuilder.addRoutes(
                context,
                builder -> IntStream.range(0, routes)
                        .forEach(route -> builder.from(
                                        "master:job" + route + ":timer:job" + route + "?delay=0&period=10")
                                .process(exchange -> noteMessage(route))));
        context.start();
    }

    private void noteMessage(int route) {
        long now = System.nanoTime();
        long before = last.getAndSet(route, now);
        first.compareAndSet(route, 0, now);
        if (now - before > TimeUnit.SECONDS.toNanos(1)) {
            latestGap = new Gap(before, now);
        }
    }

    public static CamelClusterService create(Service service, String address) {
        return switch (service) {
            case KUBERNETES -> new KubernetesPods(address).clusterService();
            case KUBERNETES_LEASE_3_S -> {
                KubernetesClusterService kubernetes = new KubernetesPods(address).clusterService();
                kubernetes.setLeaseDurationMillis(3_000);
                kubernetes.setRenewDeadlineMillis(2_000);
                kubernetes.setRetryPeriodMillis(400);
                yield kubernetes;
            }
            case FILE_LOCK, FILE_LOCK_EVERY_SECOND -> {
                FileLockClusterService files = new FileLockClusterService();
                files.setRoot(address);
                if (service == Service.FILE_LOCK_EVERY_SECOND) {
                    files.setAcquireLockInterval(1, TimeUnit.SECONDS);
                }
                yield files;
            }
            case ZOOKEEPER_10_S_SESSION -> {
                ZooKeeperClusterService zooKeeper = new ZooKeeperClusterService();
                zooKeeper.setId(UUID.randomUUID().toString());
                zooKeeper.setNodes(address);
                zooKeeper.setBasePath("/camel");
                zooKeeper.setSessionTimeout(10_000);
                yield zooKeeper;
            }
            default -> redlock(service, address);
        };
    }

    private static RedlockClusterService redlock(Service service, String address) {
        RedlockClusterService redlock = new RedlockClusterService();
        redlock.setNodes(address);
        redlock.setKeyPrefix("redlock:");
        switch (service) {
            case REDLOCK_BALANCED -> redlock.setBalance(true);
            case REDLOCK_CLUSTER_ACTIONS -> redlock.setClusterActions(true);
            case REDLOCK_FAILOVER_PRESET -> {
                redlock.setPreset("failover");
                redlock.getConfiguration().setAddressLag(0L); // this address never moves
            }
            case REDLOCK_PRESET_TTL_12_S, REDLOCK_PRESET_TTL_9_S -> {
                redlock.setPreset("failover");
                redlock.setTtl(service == Service.REDLOCK_PRESET_TTL_12_S ? 12_000 : 9_000);
            }
            case REDLOCK_TTL_3_S -> {
                redlock.setTtl(3_000);
                redlock.setMaxTtl(20_000L);
            }
            default -> {}
        }
        return redlock;
    }
}
