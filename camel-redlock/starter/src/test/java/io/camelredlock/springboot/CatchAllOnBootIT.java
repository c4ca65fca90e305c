// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.testkit.RedisNodes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.builder.RouteBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** A route with no lock step calls a locked bean. Neither its strategy nor its catch-all takes a good line. */
@Tag("slow")
@Tag("camel-contract")
final class CatchAllOnBootIT {

    public static class Importer {

        private final List<String> stored = new CopyOnWriteArrayList<>();

        @WithLock(value = "lines", timeout = "500ms")
        public void store(String line) {
            stored.add(String.valueOf(Integer.parseInt(line)));
        }

        @WithLock("order")
        public void book(String order) {
            stored.add(order);
        }

        public List<String> stored() {
            return stored;
        }
    }

    @EnableAutoConfiguration
    static class Application extends RouteBuilder {

        final List<String> deliveries = new CopyOnWriteArrayList<>();
        final List<String> deadLetters = new CopyOnWriteArrayList<>();

        @Bean
        static Importer importer() {
            return new Importer();
        }

        @Override
        public void configure() {
            errorHandler(deadLetterChannel("direct:dead"));
            from("direct:dead")
                    .process(line -> deadLetters.add(line.getMessage().getBody(String.class)));
            from("file:{{inbox}}?preMove=busy&moveFailed=failed&move=done")
                    .process(file -> deliveries.add(file.getExchangeId()))
                    .split(body().tokenize(","), AggregationStrategies.groupedBody())
                    .to("bean:importer?method=store");
            from("file:{{inbox}}/orders")
                    .process(file -> deliveries.add(file.getExchangeId()))
                    .to("bean:importer?method=book");
        }
    }

    @Test
    void aFileOutlastsAnOutageWithAllItsLines(@TempDir Path inbox) throws Exception {
        try (RedisNodes nodes = RedisNodes.start(1);
                ConfigurableApplicationContext spring = start(nodes, inbox)) {
            Application routes = spring.getBean(Application.class);

            nodes.get(0).freeze();
            Files.move(Files.writeString(inbox.resolve(".lines"), "1,bad,2"), inbox.resolve("lines"));
            await().until(() -> routes.deliveries.size() > 1 || !routes.deadLetters.isEmpty());
            nodes.get(0).thaw();

            await().until(() -> Files.exists(inbox.resolve("busy/done/lines")));
            assertThat(routes.deadLetters).containsOnly("bad");
            assertThat(spring.getBean(Importer.class).stored()).containsOnly("1", "2");
        }
    }

    /** It lasts for the default timeout, because any other counts as chosen. */
    @Test
    @Tag("lengthy")
    void aFileOutlastsABusyLock(@TempDir Path inbox) throws Exception {
        try (RedisNodes nodes = RedisNodes.start(1);
                ConfigurableApplicationContext spring = start(nodes, inbox)) {
            Application routes = spring.getBean(Application.class);

            nodes.get(0).command("SET", "redlock:order", "of another member");
            Files.move(Files.writeString(inbox.resolve(".order"), "1"), inbox.resolve("orders/order"));
            await().until(() -> routes.deliveries.size() > 1 || !routes.deadLetters.isEmpty());
            nodes.get(0).command("DEL", "redlock:order");

            assertThat(routes.deadLetters).isEmpty();
            await().until(() -> spring.getBean(Importer.class).stored().contains("1"));
        }
    }

    private static ConfigurableApplicationContext start(RedisNodes nodes, Path inbox) {
        return new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "inbox=" + inbox,
                        "camel.cluster.redlock.nodes=" + nodes.addresses(),
                        "camel.cluster.redlock.ttl=3s")
                .run();
    }
}
