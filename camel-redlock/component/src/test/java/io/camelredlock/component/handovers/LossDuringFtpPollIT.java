// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.handovers;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockLeadershipPolicy;
import io.camelredlock.component.fixture.SeparateGroup;
import io.camelredlock.component.fixture.SideBySide;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.testkit.NodeLinks;
import io.camelredlock.testkit.RedisNodesExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.file.GenericFileFilter;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** An FTP poller on cron loses its lease in the middle of a poll, and the same member leads again. */
@Tag("slow")
@Tag("scenario")
final class LossDuringFtpPollIT {

    /**
     * One way to lose.
     *
     * @param stall the command of FTP, or the code of the application, in which the poll is when the lease ends
     * @param outlastsLoss whether the poll stays there until Redis is back, and in a step until the next term has
     *     delivered
     */
    private record Loss(String scheduler, String stall, boolean outlastsLoss) {}

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    @RegisterExtension
    final SideBySide sideBySide = new SideBySide(28);

    @TempDir
    Path folders;

    @TestFactory
    List<DynamicTest> theNextTermDeliversEveryFile() {
        List<Loss> losses = new ArrayList<>();
        for (String scheduler : List.of("quartz", "spring")) {
            for (String stall : List.of("PASS", "LIST", "filter", "RETR", "firstStep", "lastStep", "DELE")) {
                losses.add(new Loss(scheduler, stall, false));
                losses.add(new Loss(scheduler, stall, true));
            }
        }
        return sideBySide.begin(losses, this::loseAndLeadAgain);
    }

    private void loseAndLeadAgain(Loss loss) throws Exception {
        String name = loss.scheduler + "-" + loss.stall + "-" + loss.outlastsLoss;
        Path folder = Files.createDirectory(folders.resolve(name));
        Stall stall = new Stall(loss.stall);
        Set<Integer> delivered = ConcurrentHashMap.newKeySet();
        FolderSource.put(folder, 1);
        FolderSource.put(folder, 2);
        try (NodeLinks links = REDIS.nodes().links();
                OneLoginFtpServer ftp = new OneLoginFtpServer(folder, (user, command, file) -> stall.pass(command));
                SeparateGroup group = new SeparateGroup(REDIS.nodes(), name)) {
            RouteBuilder route =
                    poller(name, ftp.admit(name) + "&delete=true&scheduler=" + loss.scheduler, stall, delivered);
            TestMember member = group.start(
                            List.of(name), only -> member(links, only).route(route))
                    .get(0);
            await(name + " polls").until(stall.reached::get);

            links.cut();
            await(name + " loses").until(() -> !member.service.isLeader(name) && !member.consumes("poller"));
            if (!loss.outlastsLoss) {
                stall.end.complete(null);
            }
            await().during(TestMember.TTL).until(() -> !member.service.isLeader(name));
            links.heal();
            await(name + " reaches Redis").during(TestMember.TTL).until(member.service.redlock()::hasQuorum);
            FolderSource.put(folder, 3);
            if (loss.stall.endsWith("Step")) {
                await(name + " delivers beside the hung exchange").until(() -> delivered.size() == 3);
            }
            stall.end.complete(null);

            await().untilAsserted(() ->
                    assertThat(folder).as("%s after %s", name, stall.passed).isEmptyDirectory());

            assertThat(delivered).containsExactlyInAnyOrder(1, 2, 3);
        }
    }

    /** A hung exchange holds up the next term until the shutdown time-out. */
    private static TestMember member(NodeLinks links, String name) {
        TestMember member = TestMember.of(links.addresses(), name).withShortTtl();
        member.context.getShutdownStrategy().setTimeout(10);
        return member;
    }

    private static RouteBuilder poller(String namespace, String uri, Stall stall, Set<Integer> delivered) {
        return TestRoutes.of(r -> {
            GenericFileFilter<?> filter = file -> {
                stall.pass("filter");
                return true;
            };
            r.bindToRegistry("filter", filter);
            r.from("master:" + namespace + ":" + uri + "&filter=#filter&scheduler.cron=*+*+*+*+*+?")
                    .routeId("poller")
                    .routePolicy(new RedlockLeadershipPolicy())
                    .process(file -> stall.pass("firstStep"))
                    .process(file -> {
                        delivered.add(Integer.valueOf(file.getMessage().getBody(String.class)));
                        stall.pass("lastStep");
                    });
        });
    }

    /** Holds up the first poll at one place. */
    private static final class Stall {
        final AtomicBoolean reached = new AtomicBoolean();
        final CompletableFuture<Void> end = new CompletableFuture<>();
        final List<String> passed = new CopyOnWriteArrayList<>();
        private final String place;

        Stall(String place) {
            this.place = place;
        }

        void pass(String present) {
            passed.add(present);
            if (present.equals(place) && !reached.getAndSet(true)) {
                end.orTimeout(3 * PATIENCE.toMillis(), TimeUnit.MILLISECONDS).join();
            }
        }
    }
}
