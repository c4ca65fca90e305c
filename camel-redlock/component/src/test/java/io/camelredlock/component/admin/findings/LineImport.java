// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.findings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.LeavingLeader;
import io.camelredlock.component.internal.cluster.drain.MasterRouteShutdown;
import io.camelredlock.core.Lease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.ProcessorDefinition;
import org.apache.camel.support.SynchronizationAdapter;
import org.junit.jupiter.api.io.TempDir;

/**
 * The set-up of tests whose route "work" imports one file with a bad line, and meets an outage amid it. All options are
 * defaults.
 */
abstract class LineImport extends LeavingLeader {

    static final String LOCK = "redlock:lines?lockName=line-${body}";
    static final String BAD = "bad";

    /** The outage begins amid this line, which comes after the bad one. */
    static final String CUT = "10";

    final Queue<String> stored = new ConcurrentLinkedQueue<>();
    final Queue<String> setAside = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Exchange> held = new CompletableFuture<>();
    private List<String> goodLines = List.of();

    @TempDir
    Path inbox;

    /** Writes the file, and returns the URI of its folder. */
    String folderWith(int lines) throws IOException {
        goodLines = IntStream.rangeClosed(1, lines).mapToObj(String::valueOf).toList();
        Files.writeString(inbox.resolve("lines"), String.join("\n", goodLines).replace("\n5\n", "\n5\n" + BAD + "\n"));
        return "file:" + inbox + "?delete=true&initialDelay=0";
    }

    void continueAfterBadLine(RouteBuilder routes) {
        routes.onException(NumberFormatException.class).continued(true).process(this::setAside);
    }

    void setAside(Exchange line) {
        setAside.add(line.getMessage().getBody(String.class));
    }

    /** Adds a slow step, and one that stores a good line and fails for a bad one. */
    void addWork(ProcessorDefinition<?> block) {
        block.process(this::holdAtCut).process(this::store);
    }

    void holdAtCut(Exchange line) {
        if (CUT.equals(line.getMessage().getBody(String.class)) && held.complete(line)) {
            hang();
        }
    }

    void store(Exchange line) {
        stored.add(String.valueOf(Integer.parseInt(line.getMessage().getBody(String.class))));
    }

    /** A step that notes the end of the file's exchange. */
    void watchEnd(Exchange file) {
        file.getExchangeExtension().addOnCompletion(new SynchronizationAdapter() {
            @Override
            public void onDone(Exchange ended) {
                journal.write("ended");
            }
        });
    }

    /** Freezes Redis amid the cut line, which goes on at the first condition. Redis returns at the second. */
    void playOutage(Callable<Boolean> letsLineGo, Callable<Boolean> endsOutage) {
        await("the cut line").until(held::isDone);
        nodes.get(0).freeze();
        await("the end of the cut line").until(letsLineGo);
        workMayEnd.countDown();
        await("the end of the outage").until(endsOutage);
        nodes.get(0).thaw();
        await("the end of the file").until(() -> Files.notExists(inbox.resolve("lines")));
    }

    boolean hasLostLock() {
        return !held.join().getProperty(RedlockConstants.LEASE, Lease.class).isValid();
    }

    boolean hasLostTerm() {
        return MasterRouteShutdown.delegateOf(a.context.getRoute("work")) == null;
    }

    boolean hasEnded() {
        return journal.has("ended");
    }

    List<String> lostLines() {
        return goodLines.stream().filter(line -> !stored.contains(line)).toList();
    }

    void assertThatOnlyTheBadLineIsSetAside() {
        assertThat(lostLines()).isEmpty();
        assertThat(setAside).containsOnly(BAD);
    }
}
