// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.testkit.RedisNodes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.builder.RouteConfigurationBuilder;
import org.apache.camel.support.ExchangeHelper;
import org.h2.jdbcx.JdbcDataSource;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The application that a reader builds around the routes of a guide. Its beans store numbers, and reject any other
 * item.
 */
final class GuideApplication implements AutoCloseable {

    final List<String> stored = new CopyOnWriteArrayList<>();
    final List<String> setAside = new CopyOnWriteArrayList<>();

    /** For each attempt at a bad item, the name of the member that made it. */
    final List<String> failures = new CopyOnWriteArrayList<>();

    final Path inbox;
    final Path rejected;
    final JdbcTemplate sql;
    final RedisNodes redis = RedisNodes.start(1);

    private final List<TestMember> members = new ArrayList<>();

    GuideApplication(Path folder) {
        inbox = folder.resolve("inbox");
        rejected = folder.resolve("rejected");
        JdbcDataSource database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        sql = new JdbcTemplate(database);
        sql.execute("create table orders (id identity, item varchar, done boolean default false)");
    }

    /**
     * Creates a member without routes.
     *
     * @param worksIn a part of the URI of the route whose bean looks at the items. Other routes only pass them on.
     */
    TestMember member(String worksIn) throws Exception {
        TestMember member = TestMember.of(redis, "member-" + members.size());
        members.add(member);
        CamelContext camel = member.context;
        camel.getPropertiesComponent().addInitialProperty("inbox", inbox.toString());
        camel.getPropertiesComponent().addInitialProperty("rejected", rejected.toString());
        camel.getPropertiesComponent()
                .addInitialProperty("orders", "jms:orders?transacted=true&lazyCreateTransactionManager=false");
        camel.getRegistry().bind("database", sql.getDataSource());
        camel.getRegistry().bind("check", (Processor) exchange -> {});
        Stream.of("importer", "work", "orders", "parcels", "store", "shop")
                .forEach(name -> camel.getRegistry().bind(name, new Bean(worksIn)));
        return member;
    }

    /** Puts a step of the test in the place of one of a member's beans. */
    static void replaceBean(TestMember member, String name, Processor step) {
        member.context.getRegistry().unbind(name);
        member.context.getRegistry().bind(name, step);
    }

    /** Adds the handler that src-docs/reference/findings.md#routes-that-can-lose-messages advises for bad input. */
    void followAdvice(CamelContext camel) throws Exception {
        camel.addRoutesConfigurations(new RouteConfigurationBuilder() {
            @Override
            public void configuration() {
                routeConfiguration()
                        .onException(NumberFormatException.class)
                        .handled(true)
                        .process(exchange -> setAside.add(itemOf(exchange)));
            }
        });
    }

    private static String itemOf(Exchange exchange) {
        return exchange.getMessage().getBody() instanceof Map<?, ?> row
                ? (String) row.get("item")
                : exchange.getMessage().getBody(String.class);
    }

    /** Stands for each bean that a sample calls. */
    public final class Bean implements Processor {

        private final String worksIn;

        Bean(String worksIn) {
            this.worksIn = worksIn;
        }

        @Override
        public void process(Exchange exchange) {
            if (!ExchangeHelper.getRoute(exchange)
                    .getEndpoint()
                    .getEndpointUri()
                    .contains(worksIn)) {
                return;
            }
            try {
                stored.add(Integer.valueOf(itemOf(exchange)).toString());
            } catch (NumberFormatException bad) {
                failures.add(exchange.getContext().getName());
                throw bad;
            }
        }

        public void importOrder(Exchange exchange) {
            process(exchange);
        }

        public void importReturn() {}

        public void updateStock() {}

        public boolean isUnpacked() {
            return true;
        }
    }

    @Override
    public void close() {
        members.forEach(TestMember::close);
        sql.execute("shutdown");
        redis.close();
    }
}
