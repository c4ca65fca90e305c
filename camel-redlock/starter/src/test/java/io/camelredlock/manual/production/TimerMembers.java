// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual.production;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockLeadershipPolicy;
import io.camelredlock.core.Redlock;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.RouteBuilder;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Web applications in this JVM that share one {@code master:} timer, and the history of its runs. Closing them closes
 * their Redis too.
 */
final class TimerMembers implements AutoCloseable {

    static final String NAMESPACE = "stock";

    private final List<Member> members = new ArrayList<>();
    private final List<Run> runs = new CopyOnWriteArrayList<>();
    private final RedisNodes redis;

    record Run(Member member, long term, long nanos) {}

    record Member(ConfigurableApplicationContext application) {

        CamelContext camel() {
            return application.getBean(CamelContext.class);
        }

        Redlock engine() {
            return camel().hasService(RedlockClusterService.class).redlock();
        }

        String address() {
            return "127.0.0.1:" + application.getEnvironment().getRequiredProperty("local.server.port");
        }

        boolean waits() {
            return engine().takeoverDelay().isPresent();
        }
    }

    @EnableAutoConfiguration
    static class Application {}

    TimerMembers(RedisNodes redis) {
        this.redis = redis;
    }

    RedisNodes redis() {
        return redis;
    }

    /** Starts a member with these options of the cluster service. */
    Member start(String... options) throws Exception {
        return start(new SpringApplicationBuilder()
                .properties(Stream.of(options)
                        .map(option -> "camel.cluster.redlock." + option)
                        .toArray(String[]::new)));
    }

    Member start(SpringApplicationBuilder application) throws Exception {
        Member member = new Member(application
                .sources(Application.class)
                .run(
                        "--camel.cluster.redlock.nodes=" + redis.addresses(),
                        "--management.endpoints.web.exposure.include=health,redlock",
                        "--server.address=127.0.0.1",
                        "--server.port=0"));
        members.add(member);
        RouteBuilder.addRoutes(
                member.camel(),
                routes -> routes.from("master:" + NAMESPACE + ":timer:stock?delay=0&period=100")
                        .routePolicy(new RedlockLeadershipPolicy())
                        .process(exchange -> runs.add(new Run(
                                member,
                                exchange.getProperty(RedlockConstants.FENCING_TOKEN, Long.class),
                                System.nanoTime()))));
        return member;
    }

    void stop(Member member) {
        members.remove(member);
        member.application().close();
    }

    List<Member> running() {
        return List.copyOf(members);
    }

    List<Run> runs() {
        return List.copyOf(runs);
    }

    /** Waits for a run that is at least so far from now. */
    Run awaitRunAfter(Duration time) {
        long from = System.nanoTime() + time.toNanos();
        await("a run of the route")
                .atMost(PATIENCE.plus(time))
                .until(() -> !runs.isEmpty() && runs.getLast().nanos() - from > 0);
        return runs.getLast();
    }

    /** Waits until the route runs, and each member has all nodes, no wait and no obstacle to a fail-over. */
    Run awaitCalm() {
        await("members that would outlast a fail-over")
                .atMost(PATIENCE.multipliedBy(2))
                .until(() -> members.stream().allMatch(TimerMembers::isCalm));
        return awaitRunAfter(Duration.ZERO);
    }

    private static boolean isCalm(Member member) {
        return !member.waits()
                && member.engine().failoverObstacle().isEmpty()
                && member.engine().nodes().stream()
                        .allMatch(node -> node.condition().equals("ok"));
    }

    Duration longestGap() {
        return Duration.ofNanos(IntStream.range(1, runs.size())
                .mapToLong(run -> runs.get(run).nanos() - runs.get(run - 1).nanos())
                .max()
                .orElseThrow());
    }

    @Override
    public void close() {
        try (redis) {
            running().forEach(this::stop);
        }
    }
}
