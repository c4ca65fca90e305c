// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.RouteFinding;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.testkit.NodeLinks;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.LoggingLevel;
import org.apache.camel.Message;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.ProcessorDefinition;
import org.assertj.core.api.Assertions;
import org.assertj.core.api.ThrowingConsumer;

/**
 * Two members with default options, whose route follows the cure of a finding. Unlike the drill, it ends a lease while
 * a known item is in a known step, so a test can say exactly what a cure saves.
 */
final class CureRun implements AutoCloseable {

    static final String BAD = "bad";

    /** The first leader is amid this item when it loses its lease. */
    static final int CUT = 12;

    static final int LAST = 20;

    private static final Duration STEP = Duration.ofMillis(150);

    final Path inbox;
    final Queue<Integer> stored = new ConcurrentLinkedQueue<>();

    /** The items that the first leader began while its successor led. */
    final Queue<Integer> begunBesideSuccessor = new ConcurrentLinkedQueue<>();

    private final Path folder;
    private final RedisNodes redis = RedisNodes.start(1);
    final NodeLinks linksOfFirst = redis.links();
    final TestMember first = TestMember.of(linksOfFirst.addresses(), "first");
    private final TestMember second = TestMember.of(redis, "second");
    private final AtomicBoolean hangs = new AtomicBoolean();
    private final CompletableFuture<Void> endOfHang = new CompletableFuture<>();
    private ThrowingConsumer<String> sender = this::dropFile;

    CureRun(Path folder) throws IOException {
        this.folder = folder;
        this.inbox = Files.createDirectory(folder.resolve("inbox"));
    }

    /** Replaces the default, which puts a file into {@code {{inbox}}}. */
    CureRun sendingWith(ThrowingConsumer<String> other) {
        sender = other;
        return this;
    }

    /** Starts both members. Their routes get the manual's handler for a bad item, and must have just these findings. */
    CureRun start(LambdaRouteBuilder routes, String... findings) throws Exception {
        return startWithoutHandler(r -> r.getContext().addRoutes(new SettingAside(routes)), findings);
    }

    CureRun startWithoutHandler(LambdaRouteBuilder routes, String... findings) throws Exception {
        for (TestMember member : List.of(first, second)) {
            member.service.setClusterId("cures");
            member.context.getPropertiesComponent().addInitialProperty("inbox", inbox.toString());
            member.context
                    .getPropertiesComponent()
                    .addInitialProperty("rejected", folder.resolve("rejected").toString());
            member.route(TestRoutes.of(routes)).start();
            await("the first leader").until(() -> first.service.isLeader("orders"));
        }
        assertThat(new RedlockAdmin(first.context, null, "a test").findings())
                .map(RouteFinding::id)
                .containsExactly(findings);
        return this;
    }

    /** Adds a slow step that fails for a bad item, and one that stores a good item. */
    void addWork(ProcessorDefinition<?> route) {
        route.process(this::check)
                .process(exchange -> stored.add(exchange.getMessage().getBody(Integer.class)));
    }

    void check(Exchange exchange) throws InterruptedException {
        Message message = exchange.getMessage();
        String text = message.getBody() instanceof Map<?, ?> row
                ? String.valueOf(row.get("item"))
                : message.getBody(String.class);
        message.setBody("half converted");
        int item = Integer.parseInt(text);
        if (exchange.getContext().equals(first.context) && hasSuccessor()) {
            begunBesideSuccessor.add(item);
        }
        if (item == CUT && !hangs.getAndSet(true)) {
            endOfHang.join(); // like a call on a socket, this ignores an interrupt
        } else {
            Thread.sleep(STEP.toMillis());
        }
        message.setBody(item);
    }

    /** Plays a calm day, a bad item and a lost lease, and expects every good item. */
    void assertThatNothingIsLost() {
        playCalmDay();
        playBadItem();
        loseLease();
        awaitAll();
        assertThat(rejected()).isNotEmpty().allMatch(text -> text.contains(BAD));
    }

    /** A topic keeps nothing before its first subscription, so this sends the item 0 until one arrives. */
    CureRun awaitSubscription() {
        await("a subscription").pollInterval(Duration.ofMillis(500)).until(() -> {
            send(0, 0);
            return stored.contains(0);
        });
        return this;
    }

    void playCalmDay() {
        send(1, CUT - 2);
        await().untilAsserted(() ->
                assertThat(stored).filteredOn(item -> item > 0).containsExactlyInAnyOrderElementsOf(items(1, CUT - 2)));
    }

    void playBadItem() {
        sender.accept(BAD);
        send(CUT - 1, CUT - 1);
        await().untilAsserted(() -> {
            assertThat(rejected()).singleElement().asString().contains(BAD);
            assertThat(stored).contains(CUT - 1);
        });
    }

    void loseLease() {
        send(CUT, LAST);
        cutOffUntil(this::hasSuccessor);
    }

    boolean hasSuccessor() {
        return second.context.isStarted() && second.service.isLeader("orders");
    }

    /** Cuts the first leader off from Redis amid its item, whose step ends only with the condition. */
    void cutOffUntil(Callable<Boolean> condition) {
        await("the step that hangs").untilTrue(hangs);
        linksOfFirst.cut();
        await("the end of the lease").until(condition);
        endOfHang.complete(null);
    }

    void stopSecond() {
        second.close();
    }

    void awaitAll() {
        await().untilAsserted(() -> assertThat(stored).containsAll(items(CUT, LAST)));
    }

    /** Returns what a route that keeps its order has lost, once a later item has passed it. */
    List<Integer> lost() {
        AtomicInteger later = new AtomicInteger(LAST);
        await("a later item").pollInterval(Duration.ofSeconds(1)).until(() -> {
            sender.accept(Integer.toString(later.incrementAndGet()));
            return stored.stream().anyMatch(item -> item > LAST);
        });
        return items(CUT, LAST).stream().filter(item -> !stored.contains(item)).toList();
    }

    void send(int from, int to) {
        items(from, to).forEach(item -> sender.accept(item.toString()));
    }

    private static List<Integer> items(int from, int to) {
        return IntStream.rangeClosed(from, to).boxed().toList();
    }

    private void dropFile(String text) throws IOException {
        Files.move(Files.writeString(folder.resolve(text), text), inbox.resolve(text));
    }

    List<String> rejected() {
        return Stream.ofNullable(folder.resolve("rejected").toFile().listFiles())
                .flatMap(Stream::of)
                .map(Assertions::contentOf)
                .toList();
    }

    @Override
    public void close() {
        endOfHang.complete(null);
        linksOfFirst.heal();
        try (redis;
                second) {
            first.close();
        }
    }

    private static final class SettingAside extends RouteBuilder {

        private final LambdaRouteBuilder routes;

        SettingAside(LambdaRouteBuilder routes) {
            this.routes = routes;
        }

        @Override
        public void configure() throws Exception {
            onException(NumberFormatException.class)
                    .handled(true)
                    .useOriginalMessage()
                    .log(LoggingLevel.WARN, "Setting ${exchangeId} aside: ${exception.message}")
                    .to("file:{{rejected}}?fileName=${exchangeId}-${file:onlyname}&allowNullBody=true");
            routes.accept(this);
        }
    }
}
