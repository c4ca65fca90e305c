// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.routes;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.RedlockClusterService;
import java.nio.charset.StandardCharsets;
import java.util.Scanner;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.cluster.CamelClusterService;
import org.apache.camel.component.file.cluster.FileLockClusterService;
import org.apache.camel.component.zookeeper.cluster.ZooKeeperClusterService;
import org.apache.camel.impl.DefaultCamelContext;

/**
 * A JVM with {@code master:} routes, each in a namespace of its own and with a message every 10 ms. It reads one order a line, and
 * answers each with a time of {@link System#nanoTime}, which all JVMs of a machine share.
 */
public final class RouteMember {

    /** The cluster services. Each has its default options, except as its name says. */
    public enum Service {
        REDLOCK,
        REDLOCK_BALANCED,
        REDLOCK_CLUSTER_ACTIONS,
        REDLOCK_FAILOVER_PRESET,
        /** Its address is the name of a group of {@link KubernetesPods}. */
        KUBERNETES,
        FILE_LOCK,
        /** Looks at the lock ten times as often as by default. */
        FILE_LOCK_EVERY_SECOND,
        /** The session lasts as long as our lease, instead of a minute. */
        ZOOKEEPER_10_S_SESSION
    }

    private final CamelContext context = new DefaultCamelContext();
    private AtomicLongArray first = new AtomicLongArray(0);
    private AtomicLongArray last = new AtomicLongArray(0);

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

    /** {@code first} and {@code last} give the time of a route's first and last message, or 0 if it has had none. */
    private long obey(String[] order) throws Exception {
        switch (order[0]) {
            case "start" -> start(Service.valueOf(order[1]), Integer.parseInt(order[2]), order[3]);
            case "stop" -> context.stop();
            case "resign" -> admin().resign("job" + order[1]);
            case "pause" -> pause("job" + order[1]);
            case "resume" -> admin().resume("job" + order[1]);
            case "forget" -> IntStream.range(0, first.length()).forEach(route -> first.set(route, 0));
            case "first" -> {
                return first.get(Integer.parseInt(order[1]));
            }
            case "last" -> {
                return last.get(Integer.parseInt(order[1]));
            }
            default -> throw new IllegalArgumentException("unknown order " + order[0]);
        }
        return System.nanoTime();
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
                                .process(exchange -> {
                                    last.set(route, System.nanoTime());
                                    first.compareAndSet(route, 0, last.get(route));
                                })));
        context.start();
    }

    public static CamelClusterService create(Service service, String address) {
        return switch (service) {
            case REDLOCK, REDLOCK_CLUSTER_ACTIONS, REDLOCK_BALANCED, REDLOCK_FAILOVER_PRESET -> {
                RedlockClusterService redlock = new RedlockClusterService();
                redlock.setNodes(address);
                redlock.setBalance(service == Service.REDLOCK_BALANCED);
                if (service == Service.REDLOCK_FAILOVER_PRESET) {
                    redlock.setPreset("failover");
                    redlock.getConfiguration().setAddressLag(0L); // this address never moves
                }
                if (service == Service.REDLOCK_CLUSTER_ACTIONS) {
                    redlock.setClusterActions(true);
                }
                yield redlock;
            }
            case KUBERNETES -> new KubernetesPods(address).clusterService();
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
        };
    }
}
