// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual.production;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.LeaderChangeDrill;
import io.camelredlock.testkit.LeaderChangeDrill.Event;
import io.camelredlock.testkit.LeaderChangeDrill.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.camel.CamelContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;

/**
 * The files of the guide for production pass every event of the drill. Of our options, only the drill's own call
 * changes any.
 */
@Tag("slow")
@Tag("scenario")
final class ProductionDrillIT {

    @TempDir
    Path folder;

    @Test
    @Timeout(900)
    void theSamplePassesOnBadDays() throws Exception {
        for (String ledger : List.of("orders", "stock")) {
            Files.createFile(folder.resolve(ledger));
        }
        Path inbox = Files.createDirectories(folder.resolve("inbox/orders"));
        var drill = new LeaderChangeDrill(
                this::start, item -> Files.createFile(inbox.resolve(item + ".txt")), this::imported);

        drill.lostLeases();
        drill.crashes(nodes -> JvmProcess.of(Application.class)
                .arguments(arguments(nodes))
                .onLine(System.out::println)
                .start());
        for (Event event : List.of(Event.CUT_OFF, Event.REDIS_AWAY, Event.REDIS_EMPTY, Event.CRASH)) {
            drill.tolerate(Fault.REPEATED, event, 1);
        }

        assertThat(drill.run().toString()).contains("Redis empty: ", "crash: ");
    }

    private LeaderChangeDrill.Member start(String nodes) {
        var application = SpringApplication.run(ProductionMember.class, arguments(nodes));
        assertThat(application.getBean(RedlockClusterService.class).getPreset()).isEqualTo("failover");
        return new LeaderChangeDrill.Member(application.getBean(CamelContext.class), application);
    }

    private String[] arguments(String nodes) {
        Map<String, String> properties = LeaderChangeDrill.properties(nodes);
        for (String server : List.of("server", "management.server")) {
            properties.put(server + ".address", "127.0.0.1");
            properties.put(server + ".port", "0");
        }
        properties.put("spring.config.additional-location", "classpath:production/");
        properties.put("camel.main.routes-include-pattern", "classpath:production/camel/routes.yaml");
        properties.put("inbox", folder.resolve("inbox").toString());
        properties.put("ledgers", folder.toString());
        properties.put("member", "drilled");
        // Camel's security policy resolves these, although the drill's Redis has no password.
        properties.put("REDIS_PASSWORD", "");
        properties.put("SENTINEL_PASSWORD", "");
        return properties.entrySet().stream().map(each -> "--" + each).toArray(String[]::new);
    }

    private List<Integer> imported() throws IOException {
        return Pattern.compile("end .* (\\d+)\\.txt")
                .matcher(Files.readString(folder.resolve("orders")))
                .results()
                .map(line -> Integer.valueOf(line.group(1)))
                .toList();
    }

    /** The main class, under the name that the manual's reader knows. */
    static final class Application {

        private Application() {}

        public static void main(String[] arguments) {
            ProductionMember.main(arguments);
        }
    }
}
