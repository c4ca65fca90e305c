// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.OneLockContext;
import io.camelredlock.component.internal.support.options.CapturedLog;
import java.io.ByteArrayInputStream;
import java.io.StringReader;
import java.net.URL;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.camel.Exchange;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Names that arrive as bytes, streams, XML or other objects. */
@Isolated
@Tag("camel-contract")
final class ObjectsAsNamesIT extends OneLockContext {

    private static final List<String> WAYS = List.of("header", "policy", "permit", "lockName");

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theContentNamesTheLockAndStaysReadable(boolean streamCaching) throws Exception {
        locks.context.setStreamCaching(streamCaching);
        start();
        byte[] id = "zoë".getBytes(UTF_8);
        List<Supplier<Object>> bodies = List.of(
                () -> id,
                "zoë"::toCharArray,
                () -> ByteBuffer.wrap(id),
                () -> new ByteArrayInputStream(id),
                () -> new StringReader("zoë"));

        for (Supplier<Object> body : bodies) {
            for (String way : WAYS) {
                Exchange done = send(way, body.get());
                assertThat(nameIn(done)).as("%s of %s", way, body.get()).isEqualTo("zoë");
                assertThat(done.getMessage().getBody(String.class)).isEqualTo("zoë");
            }
        }
        Exchange joined = send("joined", new ByteArrayInputStream(id));
        assertThat(nameIn(joined)).isEqualTo("user-zoë");
        assertThat(joined.getMessage().getBody(String.class)).isEqualTo("zoë");
    }

    @Test
    void bytesFindTheLockTakenThatAnotherMemberHoldsByText() throws Exception {
        start();
        locks.heldByOther("taken");

        assertThat(locks.send("direct:try", Map.of(RedlockConstants.OVERRIDE_RESOURCE, "taken".getBytes(UTF_8)))
                        .getException())
                .isInstanceOf(LockNotAcquiredException.class);
    }

    @Test
    void eachElementOrXmlNodeNamesALock() throws Exception {
        start();

        assertThat(nameIn(send("header", new long[] {8, 7}))).isEqualTo(List.of("7", "8"));
        assertThat(nameIn(send("policy", List.of("7".getBytes(UTF_8), 8)))).isEqualTo(List.of("7", "8"));
        assertThat(nameIn(send("xpath", "<a id='7'/>"))).isEqualTo("7");
        assertThat(nameIn(send("xpath", "<a id='7'><b id='8'/></a>"))).isEqualTo(List.of("7", "8"));
        assertThat(send("xpath", "<a/>").getException()).hasMessageContaining("no name");
    }

    @Test
    void aValueWithATextOfItsOwnKeepsIt() throws Exception {
        start();

        for (Object id : List.of(
                7L, Path.of("pom.xml"), Path.of("pom.xml").toFile(), Duration.ofDays(1), "ann.Lee@cafe.example")) {
            assertThat(nameIn(send("header", id))).isEqualTo(id.toString());
            assertThat(nameIn(send("policy", id))).isEqualTo(id.toString());
        }
        assertThat(log.text()).doesNotContain("excludes nobody", "hashCode()");
    }

    @Test
    void aValueWithoutATextIsRefusedByItsType() throws Exception {
        start();

        for (String way : WAYS) {
            assertThat(send(way, new Object()).getException())
                    .hasMessageContaining("java.lang.Object cannot name a lock");
        }
        assertThat(send("policy", List.of("a", new Object())).getException()).hasMessageContaining("java.lang.Object");
    }

    @ParameterizedTest
    @ValueSource(strings = {"joined", "toD", "key"})
    void suchAValueThatCamelHasMadeTextIsRefusedToo(String way) throws Exception {
        start();

        for (Object entity : List.of(
                new Object(),
                new Order(),
                "id" + Order.class.getName() + "@1b6d3586",
                "[B@1b6d3586",
                "[Ljava.lang.String;@1b6d3586")) {
            assertThat(send(way, entity).getException())
                    .as("%s", entity)
                    .hasStackTraceContaining("cannot name a lock or key");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"joined", "toD", "key"})
    void aTextThatOnlyLooksLikeAnObjectWarnsOnce(String way) throws Exception {
        start();

        for (String id : List.of("ann.Lee@cafe", "bob.Lee@cafe")) {
            assertThat(send(way, id).getException()).isNull();
        }

        assertThat(log.text()).containsOnlyOnce("excludes nobody");
    }

    @ParameterizedTest
    @ValueSource(strings = {"header", "policy", "key"})
    void aTextWithManyAtSignsCostsFewSearchesOfTheClassPath(String way) throws Exception {
        start();
        List<String> ids = IntStream.range(0, 20)
                .mapToObj(id -> "A".repeat(290) + id + "@abc ")
                .toList();
        AtomicInteger searches = new AtomicInteger();
        ClassLoader usual = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(new ClassLoader(usual) {
            @Override
            public @Nullable URL getResource(String name) {
                searches.addAndGet(name.startsWith("A") ? 1 : 0);
                return null;
            }
        });
        try {
            send(way, way.equals("policy") ? ids : String.join("", ids));
        } finally {
            Thread.currentThread().setContextClassLoader(usual);
        }

        assertThat(searches).hasValueBetween(1, 200);
    }

    @Test
    void aLongKeyWithAnObjectInItIsRefused() throws Exception {
        start();

        assertThat(send("key", "text ".repeat(1_000) + Order.class.getName() + "@1b6d3586")
                        .getException())
                .hasStackTraceContaining("cannot name a lock or key");
    }

    /** An entity as most people write it. */
    private static final class Order {}

    /** A composite key as JPA needs it. */
    private static final class OrderId {
        private final int number;

        OrderId(int number) {
            this.number = number;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof OrderId id && id.number == number;
        }

        @Override
        public int hashCode() {
            return number;
        }
    }

    @Test
    void anIdWithAHashCodeOfItsOwnNamesItsLockAndWarnsOnce() throws Exception {
        start();

        for (String way : WAYS) {
            assertThat(nameIn(send(way, new OrderId(0xabcd)))).isEqualTo(OrderId.class.getName() + "@abcd");
        }
        assertThat(log.text())
                .containsOnlyOnce("A hash can differ between JVMs")
                .doesNotContain("excludes nobody");
    }

    private void start() throws Exception {
        startRoutes(r -> {
            r.from("direct:header")
                    .setHeader(RedlockConstants.OVERRIDE_RESOURCE, r.body())
                    .to("redlock:any");
            r.from("direct:permit")
                    .setHeader(RedlockConstants.OVERRIDE_RESOURCE, r.body())
                    .to("redlock:any?permits=2");
            r.from("direct:try").to("redlock:any?operation=tryAcquire");
            r.from("direct:policy").policy(policy("simple", "${body}")).process(exchange -> {});
            r.from("direct:xpath").policy(policy("xpath", "//@id")).process(exchange -> {});
            r.from("direct:lockName").to("redlock:any?lockName=${body}");
            r.from("direct:joined").to("redlock:any?lockName=user-${body}");
            r.from("direct:toD").toD("redlock:user-${body}");
            r.from("direct:key")
                    .idempotentConsumer(r.body(), new RedlockIdempotentRepository("users"))
                    .process(exchange -> {});
        });
    }

    private static RedlockPolicy policy(String language, String expression) {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource(expression);
        policy.setLanguage(language);
        return policy;
    }

    private Exchange send(String way, Object body) {
        return locks.template()
                .send("direct:" + way, exchange -> exchange.getMessage().setBody(body));
    }

    private static Object nameIn(Exchange done) {
        assertThat(done.getException()).isNull();
        return done.getMessage().getHeader(RedlockConstants.RESOURCE);
    }
}
