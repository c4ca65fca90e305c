// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.repository;

import static io.camelredlock.component.lock.repository.FolderSetup.FILE_NOOP;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockConfiguration;
import io.camelredlock.core.services.Marks;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.camel.ConsumerTemplate;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Finished files that stay in their folder cost few round trips, and keep no new file out. */
@Tag("camel-contract")
final class FinishedFilesIT extends TwoOnceMembers {

    @RegisterExtension
    static final ServedFolders FOLDERS = new ServedFolders();

    private static final String READ_LOCK = "readLock=idempotent&idempotent=false";
    private static final String BY_NAME = "&noop=true&idempotentRepository=#once&idempotentKey=${file:name}";

    private final Path folder = FOLDERS.newFolder();
    private List<FaultProxy> links = List.of();
    private final Processor work =
            exchange -> journal.write(exchange.getMessage().getBody(String.class));

    @ParameterizedTest
    @ValueSource(
            strings = {READ_LOCK, READ_LOCK + "&maxMessagesPerPoll=5&doneFileName=${file:name}.ok", "idempotent=true"})
    void theFirstPollReadsTheMarksOfALocalFolderInBatches(String options) throws Exception {
        List<String> files = deliverFinished(600);
        if (options.contains("doneFileName")) {
            for (String file : files) {
                Files.createFile(folder.resolve(file + ".ok"));
            }
        }

        a.start(r -> r.from(uri("file", options + BY_NAME + "&startScheduler=false"))
                .routeId("files")
                .process(work));

        assertThat(roundTripsOfAPoll()).isBetween(1L, 6L);
        a.once.forget("outdates all answers");
        assertThat(roundTripsOfAPoll()).isLessThanOrEqualTo(6);
        assertThat(journal.entries()).isEmpty();
    }

    @ParameterizedTest
    @Tag("camel-contract")
    @ValueSource(
            strings = {
                "include=.*csv",
                "exclude=.*tar",
                "includeExt=txt,CSV",
                "excludeExt=tar",
                "antInclude=in/*.csv",
                "antExclude=*.tar",
                "minDepth=2",
                "filterFile=${file:ext} == 'csv'",
                "doneFileName=ready"
            })
    void aPollComputesNoKeyOfAnExcludedFile(String filter) throws Exception {
        Files.createDirectories(folder.resolve("in"));
        for (String file : List.of("in/order.csv", "in/.hidden.csv", "backup.tar")) {
            Files.writeString(folder.resolve(file), file);
        }
        if (filter.startsWith("done")) {
            Files.createFile(folder.resolve("in/ready"));
        }
        ContentKey key = new ContentKey();
        a.context.getRegistry().bind("content", key);

        a.start(r -> r.from(uri(
                        "file",
                        READ_LOCK
                                + "&noop=true&recursive=true&idempotentRepository=#once&idempotentKey=${bean:content}&"
                                + filter))
                .process(work));

        soon().until(() -> journal.has("in/order.csv"));
        assertThat(key.read).containsExactly("order.csv");
    }

    /** A key that has to read its file. */
    public static final class ContentKey {
        private final Set<String> read = ConcurrentHashMap.newKeySet();

        public String of(File file) throws IOException {
            read.add(file.getName());
            return Files.readString(file.toPath());
        }
    }

    @Test
    void laterPollsReadTheMarksOfARemoteFolderInBatches() throws Exception {
        deliverFinished(300);
        a.start(r -> r.from(uri("ftp", "maxMessagesPerPoll=5&startScheduler=false" + BY_NAME))
                .routeId("files")
                .process(work));
        roundTripsOfAPoll();
        a.once.forget("outdates all answers");

        assertThat(roundTripsOfAPoll()).isLessThanOrEqualTo(3);
        assertThat(journal.entries()).isEmpty();
    }

    /** Polls on this thread, and counts how often it waits for an answer that takes a while. */
    private long roundTripsOfAPoll() {
        links.forEach(link -> link.delay(Duration.ofMillis(1)));
        long before = waitsOfThisThread();
        ((Runnable) a.context.getRoute("files").getConsumer()).run();
        return waitsOfThisThread() - before;
    }

    /** Also lets the first member reach Redis through the proxies. */
    private List<String> deliverFinished(int count) throws Exception {
        links = nodes.stream().map(RedisNode::newProxy).toList();
        RedlockConfiguration options = a.component().getConfiguration();
        options.setNodes(links.stream().map(FaultProxy::address).collect(Collectors.joining(",")));
        options.setKeyPrefix("redlock:");
        List.of(a, b).forEach(member -> member.component().getConfiguration().setClusterId("shared"));
        List<String> files = FolderSetup.deliver(folder, 0, count);
        b.start(r -> {});
        Marks marks = b.component().redlock().marks("orders", Duration.ofDays(7));
        assertThat(marks.timeout(Duration.ofMinutes(1)).writeAll(files, 0)).isEmpty();
        return files;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "&preSort=true",
                "&eagerMaxMessagesPerPoll=false&sortBy=file:name",
                "&recursive=true&flatten=true"
            })
    void finishedFilesDoNotFillAPoll(String options) throws Exception {
        List<String> files =
                FolderSetup.deliver(options.contains("recursive") ? folder.resolve("below") : folder, 0, 9);

        startBoth(r -> r.from(uri("file", FILE_NOOP.options + "&maxMessagesPerPoll=2" + options))
                .routeId("files")
                .process(work));

        soon().until(() -> journal.entries().containsAll(files));
        a.awaitPolls();
        assertThat(journal.entries()).hasSameSizeAs(files);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "&idempotentKey=${file:path}-${file:parent}"})
    void finishedFilesDoNotFillThePollOfARelativeFolder(String key) throws Exception {
        List<String> files = FolderSetup.deliver(folder, 0, 3);
        Path relative = Path.of("").toAbsolutePath().relativize(folder);

        a.start(r -> r.from("file:" + relative
                        + "?noop=true&idempotentRepository=#once&maxMessagesPerPoll=1&initialDelay=0&delay=20&"
                        + READ_LOCK + key)
                .process(work));

        soon().until(() -> journal.entries().containsAll(files));
    }

    @ParameterizedTest
    @CsvSource({
        READ_LOCK + ",0,0",
        READ_LOCK + "&eagerMaxMessagesPerPoll=false,0,0",
        "idempotent=true,0,0",
        READ_LOCK + ",-1,30000"
    })
    void eachPollEnrichFindsANewFile(String options, int cacheSize, long timeout) throws Exception {
        List<String> files = FolderSetup.deliver(folder, 0, 6);
        String uri = uri("file", options + BY_NAME);
        startBoth(r -> r.from("direct:in")
                .pollEnrich()
                .exchange(exchange -> uri)
                .cacheSize(cacheSize)
                .timeout(timeout)
                .process(work)
                .removeProperties("*")
                .removeHeaders("*")
                .setHeader(Exchange.FILE_NAME, r.constant("output.json")));

        Stream.of(a, a, b, a, b, b)
                .forEach(
                        member -> assertThat(member.send("poll").getException()).isNull());

        assertThat(journal.entries()).containsExactlyInAnyOrderElementsOf(files);
        assertThat(files).allMatch(b.once::contains);
        awaitNoLeases();
    }

    @Test
    void aCallerMayClearTheHeadersOfAFileThatItHasPolled() throws Exception {
        FolderSetup.deliver(folder, 0, 1);
        a.start(r -> {});
        try (ConsumerTemplate template = a.context.createConsumerTemplate()) {
            Exchange polled = template.receiveNoWait(uri("file", FILE_NOOP.options));
            polled.getMessage().removeHeaders("*");
            polled.removeProperties("*");
            template.doneUoW(polled);
            awaitNoLeases();

            assertThat(template.receiveNoWait(uri("file", FILE_NOOP.options))).isNull();
        }
    }

    @Test
    @Tag("slow")
    void pollsRenewAndRepairMarksAndNoticeWhatAnotherMemberForgets() throws Exception {
        List<String> files = deliverFinished(3);
        a.start(r -> r.from(uri("file", READ_LOCK + BY_NAME)).routeId("files").process(work));
        a.awaitPolls();
        String ageing = "redlock-done:orders:" + files.get(1);
        String deleted = "redlock-done:orders:" + files.get(2);

        nodes.get(0).command("PEXPIRE", ageing, "3600000");
        nodes.get(0).command("DEL", deleted);
        b.once.forget(files.get(0));

        soon().until(() -> journal.has(files.get(0)));
        soon().until(() -> nodes.get(0).pttl(ageing) > 3_600_000
                && nodes.get(0).get(deleted).isPresent());
        assertThat(journal.entries()).hasSize(1);
    }

    @Test
    void aMembersOwnForgetAndClearCountInItsNextPoll() throws Exception {
        List<String> files = deliverFinished(3);
        a.start(r -> r.from(uri("file", READ_LOCK + BY_NAME)).routeId("files").process(work));
        a.awaitPolls();

        a.once.forget(files.get(0));
        a.awaitPolls();
        assertThat(journal.entries()).containsExactly(files.get(0));

        a.once.clear();
        a.awaitPolls();
        assertThat(journal.entries()).hasSize(4);
    }

    private String uri(String scheme, String options) {
        return FOLDERS.servers().uri(scheme, folder.getFileName().toString(), options + "&initialDelay=0&delay=20");
    }
}
