// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.upgrade;

import static io.camelredlock.component.upgrade.StoredDataMember.report;
import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.core.recipes.Once;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.camel.Exchange;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.RouteBuilder;

/** The marks of finished work: of {@link Once}, of messages, of files and of a tick. */
final class StoredMarks implements StoredData {

    /** Besides a plain key, these are the keys that a node stores under another name. */
    private static final List<String> KEYS = List.of("plain", "with}brace", "#hash", "ü:€", "long".repeat(400));

    private final StoredDataMember member;
    private final Path inbox;
    private final List<Object> messages = new CopyOnWriteArrayList<>();
    private final List<Object> files = new CopyOnWriteArrayList<>();
    private final List<Object> ticks = new CopyOnWriteArrayList<>();

    @SuppressWarnings("JavaUtilDate") // Quartz puts a Date into this header
    StoredMarks(StoredDataMember member) throws Exception {
        this.member = member;
        inbox = Files.createDirectories(member.folder.resolve("inbox"));
        member.notes.putIfAbsent("tick", Long.toString(System.currentTimeMillis()));
        Date tick = new Date(Long.parseLong(member.notes.getProperty("tick")));
        member.camel.getRegistry().bind("files", new RedlockIdempotentRepository("files"));
        RouteBuilder.addRoutes(member.camel, r -> {
            r.from("direct:message")
                    .idempotentConsumer(r.body(), new RedlockIdempotentRepository("messages"))
                    .process(messages::add);
            r.from("file:" + inbox + "?noop=true&idempotent=false&delay=200&sortBy=file:name&readLock=idempotent"
                            + "&idempotentRepository=#files&idempotentKey=${file:name}-${file:size}-${file:modified}")
                    .process(exchange -> files.add(exchange.getMessage().getHeader(Exchange.FILE_NAME)));
            r.from("direct:tick")
                    .setHeader("scheduledFireTime", r.constant(tick))
                    .to("redlock:report?operation=oncePerTick")
                    .process(ticks::add);
        });
    }

    @Override
    public void write() throws Exception {
        List<String> ran = run("invoices", KEYS);
        run("invoices", List.of("forgotten"));
        once("invoices").forget("forgotten");
        run("cleared", List.of("before"));
        once("cleared").clear();
        run("cleared", List.of("after"));
        feedRoutes("1-old");
        if (!ran.equals(KEYS) || messages.size() != KEYS.size() || ticks.size() != 1) {
            throw new IllegalStateException("The writer has skipped some work.");
        }
    }

    @Override
    public void read() throws Exception {
        List<String> ran = run("invoices", KEYS);
        report(
                "keys of Once",
                ran.isEmpty() && !run("invoices", List.of("forgotten")).isEmpty(),
                ran.size());
        List<String> cleared = run("cleared", List.of("before", "after"));
        report("cleared name", cleared.equals(List.of("before")), cleared);
        feedRoutes("2-new");
        report("keys of messages", messages.isEmpty(), messages.size());
        report("keys of files", files.equals(List.of("2-new")), files);
        report("finished tick", ticks.isEmpty(), ticks.size());
    }

    private Once once(String name) {
        return new Once(member.service.redlock(), name);
    }

    /** Returns the keys whose work has run. */
    private List<String> run(String name, List<String> keys) throws Exception {
        List<String> ran = new ArrayList<>();
        for (String key : keys) {
            once(name).run(key, (lease, signal) -> ran.add(key));
        }
        return ran;
    }

    /** Each poll passes the files in the order of their names, so it has met the older file before this one. */
    private void feedRoutes(String file) throws Exception {
        ProducerTemplate sender = member.camel.createProducerTemplate();
        KEYS.forEach(key -> sender.sendBody("direct:message", key));
        sender.sendBody("direct:tick", "");
        Files.move(Files.writeString(member.folder.resolve(file), "content"), inbox.resolve(file));
        await().atMost(PATIENCE).until(() -> files.contains(file));
    }
}
