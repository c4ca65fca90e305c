// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual.production;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockClusterView;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.apache.camel.Exchange;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * The application around the guide's files. It adds only the bean that the routes call, and prints its management port.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
public class ProductionMember {

    static final String PORT = "listens on ";

    public static void main(String[] arguments) {
        System.out.println(PORT
                + SpringApplication.run(ProductionMember.class, arguments)
                        .getEnvironment()
                        .getProperty("local.management.port"));
    }

    @Bean
    Shop shop(@Value("${ledgers}") String ledgers, @Value("${member}") String member) {
        return new Shop(Path.of(ledgers), member);
    }

    /**
     * Appends a line to the route's ledger before and after each piece of work, so the file has the order of all
     * members' work.
     */
    public record Shop(Path ledgers, String member) {

        private static final long WORK_MILLIS = 700;

        public void importOrder(Exchange exchange) throws Exception {
            work(exchange);
        }

        public void importReturn(Exchange exchange) throws Exception {
            work(exchange);
        }

        public void updateStock(Exchange exchange) throws Exception {
            work(exchange);
        }

        private void work(Exchange exchange) throws Exception {
            Path ledger = ledgers.resolve(exchange.getFromRouteId());
            String work = member + " " + termOf(exchange) + " "
                    + exchange.getMessage().getHeader(Exchange.FILE_NAME, "tick") + "\n";
            Files.writeString(ledger, "begin " + work, StandardOpenOption.APPEND);
            Thread.sleep(WORK_MILLIS);
            Files.writeString(ledger, "end " + work, StandardOpenOption.APPEND);
        }

        /** Returns the fencing token of the leadership. Each route has the name of its namespace. */
        private static long termOf(Exchange exchange) throws Exception {
            RedlockClusterService cluster = exchange.getContext().hasService(RedlockClusterService.class);
            RedlockClusterView view = (RedlockClusterView) cluster.getView(exchange.getFromRouteId());
            try {
                return view.fencingToken().orElseThrow();
            } finally {
                cluster.releaseView(view);
            }
        }
    }
}
