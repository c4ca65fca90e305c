// SPDX-License-Identifier: Apache-2.0
package application;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.twins.shop.Caller;
import io.camelredlock.component.twins.shop.CommitVeto;
import io.camelredlock.component.twins.shop.KnownDifferences;
import io.camelredlock.component.twins.shop.Member;
import io.camelredlock.component.twins.shop.Rows;
import io.camelredlock.component.twins.shop.Run;
import io.camelredlock.component.twins.shop.ServiceCaller;
import io.camelredlock.component.twins.shop.Shop;
import io.camelredlock.component.twins.shop.TwinCase;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.annotations.QuarkusMain;
import jakarta.inject.Inject;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.apache.camel.CamelContext;
import org.apache.camel.Route;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.quarkus.core.CamelRuntime;
import org.apache.camel.support.service.ServiceHelper;

/**
 * Plays the cases of the twin test with {@link OrderService} as the caller. Quarkus has one context, so the runs take
 * turns in it.
 */
@QuarkusMain
public class QuarkusTwins implements QuarkusApplication, Member {

    @Inject
    CamelRuntime runtime;

    @Inject
    CamelContext context;

    @Inject
    OrderService service;

    @Inject
    DataSource database;

    @Inject
    TransactionSynchronizationRegistry transactions;

    @Override
    public int run(String... arguments) throws Exception {
        runtime.start(arguments); // Beside a main class, Camel does not start by itself.
        Rows.createTable();
        List<TwinCase> cases = TwinCase.allOf("QUARKUS").stream()
                .filter(played -> played.toString().matches(System.getProperty("twins.only", ".*")))
                .toList();
        String nodes = context.hasService(RedlockClusterService.class).getNodes();
        try (Redlock rival =
                JedisRedlock.connect(JedisOptions.builder().nodes(nodes).build(), RedlockOptions.defaults())) {
            Shop shop = new Shop(KnownDifferences.twins(), rival, hasFeature -> this, this::caller);
            long alike = cases.stream().filter(played -> areAlike(shop, played)).count();
            System.out.println("On Quarkus the twins are alike in " + alike + " of " + cases.size() + " cases.");
            return alike > 0 && alike == cases.size() ? 0 : 1;
        }
    }

    private static boolean areAlike(Shop shop, TwinCase played) {
        try {
            shop.compare(played);
            return true;
        } catch (Exception | AssertionError failure) {
            new AssertionError(played.toString(), failure).printStackTrace();
            return false;
        }
    }

    private Caller caller(Run run) {
        return new ServiceCaller(run, service) {
            @Override
            public void write(String row) throws SQLException {
                try (Connection connection = database.getConnection()) {
                    new Rows(run.name).insert(connection, row);
                }
            }

            @Override
            public void spoilCommit() {
                transactions.registerInterposedSynchronization(new CommitVeto());
            }
        };
    }

    @Override
    public CamelContext context() {
        return context;
    }

    @Override
    public void start(RouteBuilder routes) throws Exception {
        ServiceHelper.startService(context.getManagementStrategy().getEventNotifiers());
        context.addRoutes(routes);
    }

    @Override
    public void stop() throws Exception {
        for (Route route : context.getRoutes()) {
            context.getRouteController().stopRoute(route.getId());
            context.removeRoute(route.getId());
        }
    }
}
