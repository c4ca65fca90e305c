// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.parts;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockLeadershipPolicy;
import io.camelredlock.component.fixture.FolderServers;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.internal.cluster.drain.MasterRouteShutdown;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.NodeLinks;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.component.file.GenericFileOperationFailedException;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.spring.spi.SpringTransactionPolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * A leader's JVM freezes in its last step, and the next leader reads the same file. Whichever ends second, the file is
 * archived.
 */
@Tag("matrix")
@Tag("slow")
@Tag("lengthy")
class LateLeaderIT {

    private static final String UNIQUE = "move=done/${file:name}-${exchangeId}";

    enum Poller {
        MOVE("file", "move=done"),
        DEFAULT_MOVE("file", "delay=500"),
        TRANSACTED("file", "move=done"),
        PRE_MOVE("file", "preMove=working&move=../done"),
        MOVE_FAILED("file", "move=done&moveFailed=failed"),
        DELETE_OR_MOVE_FAILED("file", "delete=true&moveFailed=failed"),
        // A remote folder needs the guide's unique name. See src-docs/guides/poller.md#limits.
        FTP("ftp", UNIQUE),
        SFTP("sftp", UNIQUE);

        final String scheme;
        final String options;

        Poller(String scheme, String options) {
            this.scheme = scheme;
            this.options = options;
        }
    }

    @TempDir
    Path root;

    private final Journal ofLate = new Journal();
    private final Journal ofNext = new Journal();
    private final CompletableFuture<?> nextMayEnd = new CompletableFuture<>();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theFileStaysInItsArchive(boolean lateEndsFirst) throws Exception {
        int all = Poller.values().length;
        int readTwice = all - 1; // preMove hides the file from the next leader
        try (RedisNodes redis = RedisNodes.start(1);
                FolderServers servers = new FolderServers(root);
                JvmProcess late = startLateLeader(redis, servers);
                TestMember next = TestMember.of(redis, "next")) {
            await().atMost(PATIENCE).until(() -> ofLate.count("began") == all);
            late.freeze();
            start(next, urisOf(servers), ofNext::write, nextMayEnd);
            await().atMost(PATIENCE).until(() -> ofNext.count("began") == readTwice);
            if (!lateEndsFirst) {
                endNext(readTwice);
            }
            late.send("end");
            late.thaw();
            await().atMost(PATIENCE).until(() -> ofLate.count("ended") >= all);
            endNext(readTwice);
        }

        assertThat(List.of(ofLate, ofNext)).noneMatch(journal -> journal.has("handled"));
        assertThat(Poller.values()).allSatisfy(poller -> {
            Path inbox = root.resolve(poller.name());
            assertThat(inbox.resolve("item")).doesNotExist();
            assertThat(inbox).isDirectoryRecursivelyContaining("glob:**/{done,failed,.camel}/item*");
        });
    }

    /**
     * See src-docs/internals/known-faults.md#a-remote-archive-loses-a-file. This leader is cut off, and not frozen,
     * because after a thaw the stop of its consumer may break its move.
     */
    @ParameterizedTest
    @ValueSource(strings = {"ftp", "sftp"})
    void aRemoteArchiveWithoutUniqueNamesLosesTheFile(String scheme) throws Exception {
        Path inbox = Files.createDirectory(root.resolve("inbox"));
        Files.writeString(inbox.resolve("item"), "content");
        try (RedisNodes redis = RedisNodes.start(1);
                NodeLinks link = redis.links();
                FolderServers servers = new FolderServers(root);
                TestMember late = TestMember.of(link.addresses(), "late");
                TestMember next = TestMember.of(redis, "next")) {
            String uri = servers.uri(scheme, "inbox", "move=done");
            CompletableFuture<?> lateMayEnd = new CompletableFuture<>();
            startWithHandler(late, uri, ofLate, lateMayEnd);
            await().atMost(PATIENCE).until(() -> ofLate.has("began"));
            startWithHandler(next, uri, ofNext, nextMayEnd);
            link.cut();
            await().atMost(PATIENCE).until(() -> ofNext.has("began"));
            await().atMost(PATIENCE).until(() -> MasterRouteShutdown.delegateOf(late.context.getRoute("in")) == null);

            lateMayEnd.complete(null);
            await().atMost(PATIENCE).until(() -> ofLate.has("ended"));
            endNext(1);
        }

        assertThat(inbox.resolve("item")).doesNotExist();
        assertThat(inbox.resolve("done")).isEmptyDirectory();
    }

    private static void startWithHandler(TestMember member, String uri, Journal journal, CompletableFuture<?> mayEnd)
            throws Exception {
        member.addService()
                .route(TestRoutes.of(r -> {
                    r.onException(Referee.BadInput.class).handled(true).log("Dropped");
                    r.from("master:inbox:" + uri)
                            .routeId("in")
                            .routePolicy(new RedlockLeadershipPolicy())
                            .process(exchange -> {
                                work(exchange, journal::write, mayEnd);
                                Thread.interrupted(); // Camel 4.22 would not log in again for the move
                            });
                }))
                .start();
    }

    private static void work(Exchange exchange, Consumer<String> journal, CompletableFuture<?> mayEnd) {
        Referee.afterEnd(exchange, () -> journal.accept("ended"));
        journal.accept("began");
        mayEnd.join();
    }

    private void endNext(int files) {
        nextMayEnd.complete(null);
        await().atMost(PATIENCE).until(() -> ofNext.count("ended") >= files);
    }

    private JvmProcess startLateLeader(RedisNodes redis, FolderServers servers) throws IOException {
        for (Poller poller : Poller.values()) {
            Files.writeString(Files.createDirectory(root.resolve(poller.name())).resolve("item"), "content");
        }
        return JvmProcess.of(LateLeaderIT.class)
                .arguments(redis.addresses(), String.join(" ", urisOf(servers)))
                .onLine(ofLate::write)
                .start();
    }

    private static List<String> urisOf(FolderServers servers) {
        return Stream.of(Poller.values())
                .map(poller -> servers.uri(poller.scheme, poller.name(), poller.options))
                .toList();
    }

    public static void main(String[] arguments) throws Exception {
        CompletableFuture<?> mayEnd = new CompletableFuture<>();
        start(TestMember.of(arguments[0], "late"), List.of(arguments[1].split(" ")), System.out::println, mayEnd);
        while (System.in.read() >= 0) {
            mayEnd.complete(null);
        }
    }

    private static void start(
            TestMember member, List<String> uris, Consumer<String> journal, CompletableFuture<?> mayEnd)
            throws Exception {
        member.context
                .getRegistry()
                .bind(
                        "required",
                        new SpringTransactionPolicy(
                                new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:"))));
        member.addService()
                .route(TestRoutes.of(r -> {
                    r.onException(GenericFileOperationFailedException.class)
                            .process(exchange -> journal.accept("handled"));
                    for (Poller poller : Poller.values()) {
                        RouteDefinition route = r.from("master:inbox:"
                                        + uris.get(List.of(Poller.values()).indexOf(poller)))
                                .routePolicy(new RedlockLeadershipPolicy());
                        (poller == Poller.TRANSACTED ? route.transacted() : route).process(exchange -> {
                            work(exchange, journal, mayEnd);
                            if (poller.options.contains("moveFailed")) {
                                throw new Referee.BadInput();
                            }
                        });
                    }
                }))
                .start();
    }
}
