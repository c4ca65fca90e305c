// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cutoff;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.fixture.SeparateGroup;
import io.camelredlock.component.fixture.SideBySide;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * With {@code resignWhenFailing}, a route leaves a leader whose connections to a real server are refused. Each case
 * prints its times. {@code -Dcutoff.only='KAFKA-.*'} runs the cases that match.
 */
@Tag("slow")
@Tag("scenario")
final class CutOffLeaderIT {

    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final Pattern SINCE = Pattern.compile("failingRoutes=\\[\\{.*?since=([^,}]+)");

    private enum Variant {
        MASTER,
        POLICY,
        MASTER_WITH_BALANCE,
        MASTER_NEVER_CONNECTED,
        POLICY_NEVER_CONNECTED
    }

    private record Case(Servers.Kind server, Variant variant) {
        @Override
        public String toString() {
            return server + "-" + variant;
        }
    }

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    @RegisterExtension
    final SideBySide sideBySide = new SideBySide(Servers.Kind.values().length * Variant.values().length);

    private Servers servers;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        servers = new Servers(folder, Variant.values().length);
    }

    @AfterEach
    void stop() throws Exception {
        servers.close();
    }

    @TestFactory
    List<DynamicTest> aSoundMemberTakesOver() {
        List<Case> cases = Stream.of(Servers.Kind.values())
                .flatMap(server -> Stream.of(Variant.values()).map(variant -> new Case(server, variant)))
                .filter(cell -> cell.toString().matches(System.getProperty("cutoff.only", ".*")))
                .toList();
        return sideBySide.begin(cases, this::cutOff);
    }

    private void cutOff(Case cell) throws Exception {
        String name = cell.toString();
        Servers.Inbox inbox = servers.inbox(cell.server, name);
        boolean worksFirst = !name.endsWith("NEVER_CONNECTED");
        List<String> received = new CopyOnWriteArrayList<>();
        if (!worksFirst) {
            inbox.proxy().refuse();
        }
        try (SeparateGroup group = new SeparateGroup(REDIS.nodes(), name)) {
            List<TestMember> members = group.start(List.of("first", "sound"), id -> member(cell, id, inbox, received));
            TestMember first = members.get(0);
            TestMember sound = members.get(1);
            if (worksFirst) {
                inbox.sender().send("before");
                await(name + " works").until(() -> received.remove("first: before"));
                await(name + " keeps its silent leader")
                        .during(LIMIT.plusSeconds(3))
                        .until(() -> first.service.isLeader(name));
                inbox.proxy().refuse();
                inbox.proxy().reset();
            }
            Instant cut = Instant.now();
            Instant sign = await(name + " shows a sign")
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> failingSince(first), Optional::isPresent)
                    .orElseThrow();
            inbox.sender().send("after");
            Instant led = when(name + " moves", () -> sound.service.isLeader(name));
            Instant worked = when(name + " works again", () -> !received.isEmpty());
            print(name, cut, sign, led, worked);

            assertThat(led).isAfter(sign.plus(LIMIT));

            assertThat(received).containsExactly("sound: after");
            assertThat(failingSince(sound)).isEmpty();
            inbox.proxy().heal();
        }
    }

    private static Instant when(String event, Callable<Boolean> condition) {
        await(event).until(condition);
        return Instant.now();
    }

    private static void print(String name, Instant cut, Instant sign, Instant led, Instant worked) {
        Instant due = sign.plus(LIMIT);
        System.out.printf(
                "%s: first sign after %d ms; from there the limit plus %d ms to lead, and plus %d ms to the first exchange%n",
                name,
                Duration.between(cut, sign).toMillis(),
                Duration.between(due, led).toMillis(),
                Duration.between(due, worked).toMillis());
    }

    /** Reads the operator's view. */
    private static Optional<Instant> failingSince(TestMember member) {
        Matcher since = SINCE.matcher(
                new RedlockAdmin(member.context, null, "the test").overview().toString());
        return since.find() ? Optional.of(Instant.parse(since.group(1))) : Optional.empty();
    }

    private static TestMember member(Case cell, String name, Servers.Inbox inbox, List<String> received)
            throws Exception {
        TestMember member = TestMember.of(REDIS.nodes(), name);
        member.service.setResignWhenFailing(LIMIT.toMillis());
        member.service.setBalance(cell.variant == Variant.MASTER_WITH_BALANCE);
        String uri = inbox.uri()
                .apply(member.context, name.equals("first") ? inbox.proxy().address() : inbox.address());
        return member.route(TestRoutes.of(r -> (cell.variant.name().startsWith("MASTER")
                        ? r.from("master:" + cell + ":" + uri)
                        : r.from(uri).routePolicy(ClusteredRoutePolicy.forNamespace(cell.toString())))
                .setBody(r.simple(cell.server == Servers.Kind.DATABASE ? "${body[item]}" : "${bodyAs(String)}"))
                .process(exchange ->
                        received.add(name + ": " + exchange.getMessage().getBody()))));
    }
}
