// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.repository;

import static io.camelredlock.component.lock.repository.FolderSetup.FILE_MOVE;
import static io.camelredlock.component.lock.repository.FolderSetup.FILE_NOOP;
import static io.camelredlock.component.lock.repository.FolderSetup.SFTP_MOVE;
import static io.camelredlock.component.lock.repository.FolderSetup.SFTP_NOOP;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.impl.engine.PooledExchangeFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two members read one folder. */
@Tag("camel-contract")
final class SharedFolderIT extends TwoOnceMembers {

    @RegisterExtension
    static final ServedFolders FOLDERS = new ServedFolders();

    private final Path folder = FOLDERS.newFolder();
    private final Processor work =
            exchange -> journal.write(exchange.getMessage().getBody(String.class));

    @ParameterizedTest
    @EnumSource
    void eachFileIsProcessedOnceAndAFailedOneAgain(FolderSetup setup) throws Exception {
        List<String> files = FolderSetup.deliver(folder, 0, 12);

        startBoth(r ->
                r.from(uri(setup, "")).routeId("files").process(this::failFirst).process(work));

        awaitFinished(files);
        assertThat(journal.count("failed")).isOne();
        assertThat(FolderSetup.filesIn(folder)).hasSize(setup.moves() ? 0 : files.size());
    }

    private synchronized void failFirst(Exchange exchange) throws IOException {
        if (!journal.has("failed")) {
            journal.write("failed");
            throw new IOException("the first exchange fails");
        }
    }

    /** Some Camel releases remove the key after a refused read lock. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRefusedReadLockNeitherWaitsNorFreesTheFile(boolean pooledExchanges) throws Exception {
        if (pooledExchanges) {
            b.context.getCamelContextExtension().setExchangeFactory(new PooledExchangeFactory());
        }
        FolderSetup.deliver(folder, 0, 1);
        a.start(r -> r.from(uri(FILE_NOOP, "")).routeId("files").process(journal.workUntil(workMayEnd, "a")));
        soon().until(() -> journal.has("a begins"));
        List<String> others = FolderSetup.deliver(folder, 1, 3);

        b.start(r -> r.from(uri(FILE_NOOP, "")).routeId("files").process(work));
        soon().until(() -> journal.entries().containsAll(others));
        b.awaitPolls();
        workMayEnd.countDown();
        a.awaitPolls();
        b.awaitPolls();

        assertThat(journal.entries()).hasSize(others.size() + 2).contains("a ends");
    }

    @Test
    void aNewFileWithAnOldNameIsProcessed() throws Exception {
        List<String> files = FolderSetup.deliver(folder, 0, 1);
        startBoth(r -> r.from(uri(FILE_MOVE, "")).routeId("files").process(work));
        awaitFinished(files);

        Files.move(Files.writeString(folder.resolve(".new"), "second"), folder.resolve(files.get(0)));

        awaitFinished(List.of(files.get(0), "second"));
    }

    /** Before 4.22, Camel computes the key again and gets another one. */
    @ParameterizedTest
    @ValueSource(strings = {"preMove=.working", "idempotentKey=${file:name}-${header.state}"})
    void theKeyEndsAlthoughCamelNamesAnother(String option) throws Exception {
        List<String> files = FolderSetup.deliver(folder, 0, 3);
        String options = "readLock=idempotent&idempotentRepository=#once&" + option;

        a.start(r -> r.from(uri("file", options))
                .routeId("files")
                .setHeader("state", r.constant("changed"))
                .process(work));

        soon().until(() -> journal.entries().containsAll(files));
        awaitNoLeases();
        assertThat(nodes.get(0).keys("redlock-done:orders:*")).hasSameSizeAs(files);
    }

    @Test
    void aFailedFileIsFreedAlthoughCamelRemovesItsKeyLate() throws Exception {
        List<String> files = FolderSetup.deliver(folder, 0, 1);

        a.start(r -> r.from(uri(FILE_MOVE, "&readLockIdempotentReleaseAsync=true&readLockIdempotentReleaseDelay=100"))
                .process(this::failFirst)
                .process(work));

        soon().until(() -> journal.entries().containsAll(files));
    }

    @Test
    void aFileThatGrowsDuringItsWorkStaysWithItsMember() throws Exception {
        Path file = folder.resolve(FolderSetup.deliver(folder, 0, 1).get(0));
        a.start(r -> r.from(uri(FILE_MOVE, "")).routeId("files").process(journal.workUntil(workMayEnd, "a")));
        soon().until(() -> journal.has("a begins"));

        Files.writeString(file, "more", StandardOpenOption.APPEND);
        b.start(r -> r.from(uri(FILE_MOVE, "")).routeId("files").process(journal.step("b")));
        b.awaitPolls();

        assertThat(journal.entries()).containsExactly("a begins");
    }

    @Test
    void aFileThatGrowsWhileTheReadLockWaitsRunsOnce() throws Exception {
        Path file = Files.createFile(Files.createDirectories(folder).resolve("upload.txt"));
        String options = FILE_NOOP.options.replace("=idempotent&", "=idempotent-changed&")
                + "&readLockCheckInterval=50&readLockTimeout=60000";
        startBoth(r -> r.from(uri("file", options)).routeId("files").process(work));
        soon().until(() ->
                !nodes.get(0).keys("*redlock-once:orders:upload.txt-0-*").isEmpty());

        Files.move(Files.writeString(folder.resolve(".rest"), "whole"), file, StandardCopyOption.ATOMIC_MOVE);

        awaitFinished(List.of("whole"));
    }

    @Test
    void aFileThatGrowsWhileAPollEnrichWaitsRunsOnce() throws Exception {
        Path file = Files.createFile(Files.createDirectories(folder).resolve("upload.txt"));
        String options = FILE_NOOP.options.replace("=idempotent&", "=idempotent-changed&")
                + "&readLockCheckInterval=50&readLockTimeout=60000";
        startBoth(r -> r.from("direct:in")
                .pollEnrich()
                .constant(uri("file", options))
                .timeout(0)
                .filter(r.body().isNotNull())
                .process(work));
        CompletableFuture<Exchange> polling = a.sendAsync("poll");
        soon().until(() ->
                !nodes.get(0).keys("*redlock-once:orders:upload.txt-0-*").isEmpty());

        Files.move(Files.writeString(folder.resolve(".rest"), "whole"), file, StandardCopyOption.ATOMIC_MOVE);

        assertThat(polling.get().getException()).isNull();
        awaitNoLeases();
        assertThat(b.send("poll").getException()).isNull();
        assertThat(journal.entries()).containsExactly("whole");
    }

    @ParameterizedTest
    @EnumSource(names = {"FILE_NOOP", "FTP_NOOP"})
    void aRouteMayClearItsPropertiesAndChangeTheFileName(FolderSetup setup) throws Exception {
        List<String> files = FolderSetup.deliver(folder, 0, 2);
        String key = setup == FILE_NOOP ? "" : "&idempotentKey=${file:name}-${file:size}-${file:modified}";

        startBoth(r -> r.from(uri(setup, key))
                .routeId("files")
                .removeProperties("*")
                .setHeader(Exchange.FILE_NAME, r.constant("output.json"))
                .process(this::failFirst)
                .process(work));

        awaitFinished(files);
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    void theOptionsOfTheReadLockDecideOnTheMark(boolean removeOnCommit, boolean async) throws Exception {
        List<String> files = FolderSetup.deliver(folder, 0, 1);
        String options = "&readLockIdempotentReleaseDelay=100&readLockRemoveOnCommit=" + removeOnCommit
                + "&readLockIdempotentReleaseAsync=" + async;

        startBoth(r -> r.from(uri(FILE_MOVE, options)).routeId("files").process(work));

        awaitFinished(files);
        assertThat(nodes.stream()
                        .anyMatch(node -> !node.keys("redlock-done:orders:*").isEmpty()))
                .isEqualTo(!removeOnCommit);
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    void theOptionsOfTheReadLockDecideOnAFailedFile(boolean removeOnRollback, boolean async) throws Exception {
        List<String> files = FolderSetup.deliver(folder, 0, 1);
        String options = "&readLockIdempotentReleaseDelay=100&readLockRemoveOnRollback=" + removeOnRollback
                + "&readLockIdempotentReleaseAsync=" + async;

        startBoth(r -> r.from(uri(FILE_MOVE, options))
                .routeId("files")
                .setHeader(Exchange.FILE_NAME, r.constant("output.json"))
                .process(this::failFirst)
                .process(work));

        soon().until(() -> !nodes.get(0).keys("redlock-done:orders:*").isEmpty());
        awaitFinished(removeOnRollback ? files : List.of());
    }

    @Test
    void aFailedDownloadBlocksNoFileThatIsMoved() throws Exception {
        List<String> files = FolderSetup.deliver(folder, 0, 6);
        FOLDERS.servers().downloadsToBreak.set(2);

        a.start(r -> r.from(uri(SFTP_MOVE, "")).routeId("files").process(work));

        soon().until(() -> journal.entries().containsAll(files));
        assertThat(FOLDERS.servers().downloadsToBreak).hasValue(0);
        awaitNoLeases();
    }

    @Test
    @Tag("slow")
    void maxHoldFreesAFileThatStaysAfterAFailedDownload() throws Exception {
        List<String> files = FolderSetup.deliver(folder, 0, 1);
        FOLDERS.servers().downloadsToBreak.set(1);
        a.once.setMaxHold(1_000);

        a.withShortTtl().start(r -> r.from(uri(SFTP_NOOP, "")).routeId("files").process(work));

        soon().until(() -> journal.entries().equals(files));
        assertThat(FOLDERS.servers().downloadsToBreak).hasValue(0);
        awaitNoLeases();
    }

    private String uri(FolderSetup setup, String more) {
        return uri(setup.scheme, setup.options + more);
    }

    private String uri(String scheme, String options) {
        return FOLDERS.servers().uri(scheme, folder.getFileName().toString(), options + "&initialDelay=0&delay=20");
    }

    /** Also waits for further polls, which must repeat nothing. */
    private void awaitFinished(List<String> files) {
        soon().until(() -> journal.entries().containsAll(files));
        a.awaitPolls();
        b.awaitPolls();
        awaitNoLeases();
        assertThat(journal.entries())
                .filteredOn(entry -> !entry.equals("failed"))
                .containsExactlyInAnyOrderElementsOf(files);
    }
}
