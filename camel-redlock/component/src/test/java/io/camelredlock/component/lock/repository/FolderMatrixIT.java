// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.repository;

import static io.camelredlock.component.lock.repository.FolderSetup.FILE_MOVE;
import static io.camelredlock.component.lock.repository.FolderSetup.FILE_NOOP;
import static io.camelredlock.component.lock.repository.FolderSetup.SFTP_MOVE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.ValidationException;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.builder.RouteBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the options of folder consumers against shapes and endings on two members. Each folder has one file for each
 * shape and ending, whose name says how its route runs and how its first attempt ends.
 */
@Tag("slow")
@Tag("lengthy")
@Tag("camel-contract")
final class FolderMatrixIT extends TwoOnceMembers {

    @RegisterExtension
    static final ServedFolders FOLDERS = new ServedFolders();

    private static final List<String> SHAPES = List.of("straight", "split", "seda", "threads");
    private static final List<String> ENDINGS = List.of("success", "exception", "error", "deadLetter");

    private final Set<String> attempted = ConcurrentHashMap.newKeySet();
    private final Set<String> working = ConcurrentHashMap.newKeySet();

    static Stream<Arguments> options() {
        String changed = "=idempotent-changed&readLockCheckInterval=20&";
        Stream<String> local = Stream.of(
                FILE_MOVE.options.replace("=idempotent&", changed),
                FILE_NOOP.options.replace("=idempotent&", changed),
                FILE_MOVE.options.replace("=idempotent&", "=idempotent-rename&"),
                FILE_MOVE.options + "&delete=true",
                FILE_MOVE.options + "&moveFailed=.failed",
                FILE_MOVE.options + "&readLockRemoveOnCommit=true",
                FILE_MOVE.options + "&maxMessagesPerPoll=2&shuffle=true&recursive=true",
                FILE_MOVE.options + "&doneFileName=${file:name}.done",
                "readLock=idempotent&idempotentRepository=#once",
                "noop=true&idempotentRepository=#once&maxMessagesPerPoll=5");
        return Stream.of(
                        Stream.of(FolderSetup.values()).map(setup -> arguments(setup.scheme, setup.options)),
                        local.map(options -> arguments("file", options)),
                        Stream.of(arguments("sftp", SFTP_MOVE.options.replace("move=.done", "delete=true"))))
                .flatMap(rows -> rows);
    }

    @ParameterizedTest
    @MethodSource("options")
    void eachFileEndsOnceAndOnlyAFailedOneRunsAgain(String scheme, String options) throws Exception {
        Path folder = FOLDERS.newFolder();
        List<String> expected = deliver(folder, options);
        String uri =
                FOLDERS.servers().uri(scheme, folder.getFileName().toString(), options + "&initialDelay=0&delay=20");

        startBoth(r -> addRoutes(r, uri));

        soon().untilAsserted(() -> assertThat(journal.entries()).containsAll(expected));
        a.awaitPolls();
        b.awaitPolls();
        awaitNoLeases();
        assertThat(journal.entries()).containsExactlyInAnyOrderElementsOf(expected);
        soon().untilAsserted(() -> assertThat(FolderSetup.filesIn(folder))
                .hasSize(options.contains("noop") ? SHAPES.size() * ENDINGS.size() : 0));
    }

    /** Camel 4.24 stops a consumer for such an Error, which must not keep the other files of its poll. */
    @ParameterizedTest
    @EnumSource
    void eachFileEndsOnceAfterAnErrorOfTheJvm(FolderSetup setup) throws Exception {
        Path folder = FOLDERS.newFolder();
        List<String> files = FolderSetup.deliver(folder, 0, 4);
        String uri = FOLDERS.servers()
                .uri(setup.scheme, folder.getFileName().toString(), setup.options + "&initialDelay=0&delay=20");
        LambdaRouteBuilder routes = r -> r.from(uri).routeId("files").process(exchange -> {
            if (attempted.add("any")) {
                throw new StackOverflowError("the first file fails");
            }
            journal.write(exchange.getMessage().getBody(String.class));
        });
        a.start(routes);
        soon().until(() -> !attempted.isEmpty());

        b.start(routes);

        soon().untilAsserted(() -> assertThat(journal.entries()).containsAll(files));
        awaitNoLeases();
        assertThat(journal.entries()).containsExactlyInAnyOrderElementsOf(files);
    }

    /** Returns the entries that the journal must get. Camel takes a file whose failure was handled as finished. */
    private static List<String> deliver(Path folder, String options) throws IOException {
        FolderSetup.createTargets(folder);
        List<String> expected = new ArrayList<>();
        for (String shape : SHAPES) {
            for (String ending : ENDINGS) {
                String name = shape + "-" + ending;
                Files.writeString(folder.resolve(name), name);
                if (options.contains("doneFileName")) {
                    Files.createFile(folder.resolve(name + ".done"));
                }
                if (!ending.equals("success")) {
                    expected.add(name + " fails");
                }
                if (ending.equals("success") || !(ending.equals("deadLetter") || options.contains("moveFailed"))) {
                    expected.add(name + " succeeds");
                }
            }
        }
        return expected;
    }

    private void addRoutes(RouteBuilder r, String uri) {
        // The repository warns of a remote file that Camel would move behind seda:, and advises this option.
        String waits = uri.startsWith("file:") || uri.contains("noop") ? "" : "?waitForTaskToComplete=Always";
        r.onException(ValidationException.class).handled(true).to(uri.startsWith("file:") ? "seda:dead" : "log:dead");
        r.from("seda:dead?pollTimeout=20").stop();
        r.from(uri)
                .routeId("files")
                .convertBodyTo(String.class)
                .setHeader("shape", r.body().regexReplaceAll("-.*", ""))
                .toD("direct:${header.shape}");
        r.from("direct:straight").to("direct:work");
        r.from("direct:split").split(r.body()).to("direct:work");
        r.from("direct:seda").to("seda:work" + waits);
        r.from("seda:work?pollTimeout=20").to("direct:work");
        r.from("direct:threads").threads(2).to("direct:work");
        r.from("direct:work").process(this::begin).delay(20).syncDelayed().process(this::end);
    }

    private void begin(Exchange exchange) {
        String name = exchange.getMessage().getBody(String.class);
        if (!working.add(name)) {
            journal.write(name + " runs twice at once");
        }
    }

    private void end(Exchange exchange) throws Exception {
        String name = exchange.getMessage().getBody(String.class);
        working.remove(name);
        if (name.endsWith("success") || !attempted.add(name)) {
            journal.write(name + " succeeds");
            return;
        }
        journal.write(name + " fails");
        if (name.endsWith("error")) {
            throw new NoClassDefFoundError("the first attempt fails");
        }
        throw name.endsWith("exception")
                ? new IOException("the first attempt fails")
                : new ValidationException(exchange, "the file is broken");
    }
}
