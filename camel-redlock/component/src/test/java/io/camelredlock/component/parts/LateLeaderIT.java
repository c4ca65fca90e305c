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
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.camel.component.file.GenericFileOperationFailedException;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.spring.spi.SpringTransactionPolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A leader's JVM freezes in its last step, and the next leader reads the same file. Whichever ends second, the file is archived, but for a known issue. */
@Tag("outages")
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
        FTP("ftp", UNIQUE),
        SFTP("sftp", UNIQUE),
        // See src-docs/reference/known-issues.md#a-remote-archive-loses-a-file.
        FTP_WITH_PLAIN_MOVE("ftp", "move=done"),
        SFTP_WITH_PLAIN_MOVE("sftp", "move=done");

        final String scheme;
        final String options;

        Poller(String scheme, String options) {
            this.scheme = scheme;
            this.options = options;
        }

        boolean losesItsArchive() {
            return this == FTP_WITH_PLAIN_MOVE || this == SFTP_WITH_PLAIN_MOVE;
        }
    }

    @TempDir
    Path root;

    private final Journal ofLate = new Journal();
    private final Journal ofNext = new Journal();
    private final CompletableFuture<?> nextMayEnd = new CompletableFuture<>();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theFileStaysInItsArchiveUnlessThatIsRemoteAndHasNoUniqueNames(boolean lateEndsFirst) throws Exception {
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
            if (poller.losesItsArchive()) {
                assertThat(inbox.resolve("done")).isEmptyDirectory();
            } else {
                assertThat(inbox).isDirectoryRecursivelyContaining("glob:**/{done,failed,.camel}/item*");
            }
        });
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
                            Referee.afterEnd(exchange, () -> journal.accept("ended"));
                            journal.accept("began");
                            mayEnd.join();
                            if (poller.options.contains("moveFailed")) {
                                throw new Referee.BadInput();
                            }
                        });
                    }
                }))
                .start();
    }
}
