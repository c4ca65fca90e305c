// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.balance;

import io.camelredlock.component.RedlockClusterEvent;
import io.camelredlock.component.RedlockClusterService;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.spi.CamelEvent;
import org.apache.camel.support.EventNotifierSupport;
import org.apache.camel.support.RoutePolicySupport;
import org.apache.camel.support.SynchronizationAdapter;

/**
 * A member JVM whose partitions run exchanges of two steps and 200 ms. The arguments are the nodes, its name, the ttl,
 * the template's id and the number of partitions. {@link PartitionLog} reads what it prints.
 */
final class PartitionJvm extends RouteBuilder {

    private final String template;

    private PartitionJvm(String template) {
        this.template = template;
    }

    public static void main(String[] arguments) throws Exception {
        CamelContext context = new DefaultCamelContext();
        RedlockClusterService service = new RedlockClusterService();
        service.setNodes(arguments[0]);
        service.setKeyPrefix("redlock:");
        service.setMemberId(arguments[1]);
        service.setTtl(Long.parseLong(arguments[2]));
        String template = arguments[3];
        context.addRoutes(new PartitionJvm(template));
        service.setBalance(true);
        service.getPartitions().put(template, arguments[4]);
        context.getManagementStrategy().addEventNotifier(new Leaderships());
        context.addService(service);
        Runtime.getRuntime().addShutdownHook(new Thread(context::stop));
        context.start();
        print("balances", template);
        Thread.currentThread().join(); // until SIGTERM
    }

    @Override
    public void configure() {
        routeTemplate(template)
                .templateParameter("partition")
                .from("master:" + template + "-{{partition}}:timer:{{partition}}?delay=0&period=250")
                .routePolicy(new Exchanges())
                .delay(100)
                .syncDelayed()
                .end()
                .delay(100)
                .syncDelayed()
                .end()
                .setProperty("finished", constant(true));
    }

    private static void print(String what, String namespace) {
        System.out.println(what + " " + namespace + " " + System.nanoTime());
    }

    private static final class Exchanges extends RoutePolicySupport {

        /** Uses a completion callback, because Camel does not call {@code onExchangeDone} while the context stops. */
        @Override
        public void onExchangeBegin(Route route, Exchange exchange) {
            print("begins", route.getRouteId());
            exchange.getExchangeExtension().addOnCompletion(new SynchronizationAdapter() {
                @Override
                public void onDone(Exchange done) {
                    print(
                            done.isFailed() || done.getProperty("finished") == null ? "fails" : "ends",
                            route.getRouteId());
                }
            });
        }
    }

    private static final class Leaderships extends EventNotifierSupport {

        @Override
        public void notify(CamelEvent event) {
            if (event instanceof RedlockClusterEvent change && change.getKind() == RedlockClusterEvent.Kind.GAINED) {
                print("gains", change.getNamespace());
            }
        }
    }
}
